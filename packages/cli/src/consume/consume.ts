import type { ConsumerRecord } from "@naru/client";
import type { Io } from "../io.ts";
import { Progress } from "../progress.ts";
import { withCluster, type Services } from "../services.ts";
import type { ConsumeOptions } from "./consume-options.ts";
import { consumerFor } from "./consumers.ts";
import { jsonRecord } from "./json-record.ts";
import { readRecords } from "./read-records.ts";
import { recordFormat } from "./record-format.ts";

/** Extra time to join a group. The initial rebalance delay is three seconds by default. */
const JOIN_GRACE_MS = 10_000;

/** Runs `consume`. Returns 0 when any stop condition is reached, and 1 if reading fails. */
export async function consume(
  options: ConsumeOptions,
  services: Services,
  io: Io,
): Promise<number> {
  const format = options.json ? jsonRecord : recordFormat(options.format, options.encoding);
  if (typeof format === "string") {
    io.err(format);
    return 1;
  }

  const { clock } = services.runtime;
  const progress = new Progress(io, clock, "Read");
  const write = async (records: readonly ConsumerRecord[]): Promise<number> => {
    for (const { partition, key, value } of records) {
      progress.count(partition, (key?.length ?? 0) + (value?.length ?? 0));
    }
    await io.write(Buffer.concat(records.map(format)));
    return io.outputEnded.aborted ? 0 : records.length;
  };

  const idleMs = options.timeout ?? Number.POSITIVE_INFINITY;
  const stopConditions = {
    clock,
    countMax: options.maxMessages ?? Number.POSITIVE_INFINITY,
    idleMs,
    firstIdleMs: options.group === undefined ? idleMs : idleMs + JOIN_GRACE_MS,
    until: options.exitAtEnd ? "end" : undefined,
    signals: [services.stop, io.outputEnded],
  } as const;

  const problem = await withCluster(services, options, async (cluster, settings) => {
    const decode =
      options.decode || options.schemaRegistry !== undefined
        ? await (
            await import("./decode-records.ts")
          ).recordDecoder(options.schemaRegistry, settings, io)
        : undefined;
    const consumer = await consumerFor(cluster, { options, fileSettings: settings.consumer, io });
    if (typeof consumer === "string") return consumer;

    try {
      await readRecords(
        consumer,
        stopConditions,
        decode ? (records) => decode(records).then(write) : write,
      );
      if (options.exitAtEnd && services.stop.aborted)
        io.err("The command was interrupted during --exit-at-end. The output may be incomplete.");
    } finally {
      await consumer.close();
    }
    return undefined;
  });

  if (problem !== undefined) {
    io.err(problem);
    return 1;
  }

  progress.finish(options.topic);
  return 0;
}
