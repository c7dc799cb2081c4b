import assert from "node:assert/strict";
import { test } from "node:test";
import { Reading } from "../assignment-reader.ts";
import { consumerSettings } from "../consumer-settings.ts";
import { batch, Broker } from "../scripted-log.fixture.ts";

test("the next fetch of a backlog starts before the application receives the records", async () => {
  const broker = await Broker.start();
  broker.answer = (offset) => ({ records: batch(offset, 1) });
  const events: string[] = [];
  const reading = new Reading({
    cluster: broker.cluster.client(),
    settings: consumerSettings({ autoOffsetReset: "earliest" }),
    committed: async () => [],
    serdesOf: () => undefined,
    watch: { started: () => void events.push("fetch"), ended: () => {} },
  });

  const read = async (): Promise<void> => {
    reading.add([{ topic: "t", partition: 0 }]);
    while (!events.includes("2")) {
      const record = reading.next();
      if (record === undefined) await reading.wait({});
      else events.push(String(record.offset));
    }
    reading.close();
  };
  await broker.cluster.run(read());

  // The second fetch waits, because the time to process the first one determines its size.
  assert.deepEqual(events, ["fetch", "0", "fetch", "fetch", "1", "fetch", "2"]);
});
