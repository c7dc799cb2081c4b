// The topology of `kafka-streams/Shop.java`.
import { serdes, topic, type Admin } from "@naru/client";
import { StreamsBuilder, windowedSerdes } from "@naru/streams";

const text = { key: serdes.string, value: serdes.string };

export function wordCount(): StreamsBuilder {
  const builder = new StreamsBuilder();
  builder
    .stream(topic("lines", text))
    .flatMapValues((line) => line?.toLowerCase().split(" ") ?? [], { value: serdes.string })
    .groupBy((_key, word) => word)
    .count({ store: "counts" })
    .toStream()
    .to(topic("word-counts", { key: serdes.string, value: serdes.long }));
  return builder;
}

export function shopTopology(): StreamsBuilder {
  const builder = wordCount();
  const clicks = builder.stream(topic("clicks", text)).groupByKey();
  clicks
    .windowedBy({ sizeMs: 7_000, graceMs: 0 })
    .count()
    .suppress({ until: "windowCloses" })
    .toStream()
    .to(
      topic("window-counts", {
        key: windowedSerdes.time(serdes.string, 7_000),
        value: serdes.long,
      }),
    );
  clicks
    .windowedBy({ inactivityGapMs: 3_000, graceMs: 0 })
    .count()
    .toStream()
    .to(
      topic("session-counts", { key: windowedSerdes.session(serdes.string), value: serdes.long }),
    );
  builder
    .stream(topic("orders", text))
    .leftJoin(builder.stream(topic("payments", text)), (order, payment) => `${order} ${payment}`, {
      withinMs: 15_000,
      graceMs: 0,
    })
    .to(topic("shipments", text));
  return builder;
}

/** Returns whether an application has committed all records of the given number of partitions. */
export async function hasCaughtUp(
  admin: Admin,
  applicationId: string,
  partitionCount: number,
): Promise<boolean> {
  const committed = await admin.listConsumerGroupOffsets(applicationId);
  const ends = await admin.listOffsets(committed);
  // Java may leave the last marker of a transaction uncommitted.
  return (
    committed.length === partitionCount &&
    ends.every(
      ({ topic: name, offset }, at) =>
        offset - committed[at]!.offset <= Number(name.endsWith("-repartition")),
    )
  );
}
