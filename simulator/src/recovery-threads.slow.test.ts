// Goal: recovery on worker threads produces the same log as recovery on the event loop.
// Method: recover two large transactional logs both ways. One is corrupted in the middle.
import assert from "node:assert/strict";
import * as fs from "node:fs";
import * as os from "node:os";
import { test } from "node:test";
import { startBroker } from "@naru/broker";
import { Kafka } from "@naru/client";
import { nodeRuntime } from "@naru/runtime/node";

const SEGMENT = "00000000000000000000";
const config = {
  "transaction.state.log.num.partitions": 1,
  "num.recovery.threads.per.data.dir": 3,
};

async function fill(dataDir: string): Promise<void> {
  await using broker = await startBroker({ dataDir, config });
  await using kafka = new Kafka({ bootstrapServers: broker.bootstrapServers });
  await kafka.admin().createTopic({ name: "large", numPartitions: 2 });
  const producer = kafka.producer({ transactionalId: "filler" });
  const value = new Uint8Array(900_000);
  for (let count = 0; count < 10; count += 1) {
    const transaction = await producer.beginTransaction();
    await transaction.send([0, 1].map((partition) => ({ topic: "large", partition, value })));
    await (count % 2 === 0 ? transaction.abort() : transaction.commit());
  }
  // A new transaction can begin only after the previous markers are written.
  await (await kafka.producer({ transactionalId: "filler" }).beginTransaction()).abort();
}

test("worker threads recover large logs to the same files as the event loop", async (context) => {
  const directory = fs.mkdtempSync(`${os.tmpdir()}/naru-recovery-`);
  context.after(() => fs.rmSync(directory, { recursive: true }));
  const [onThreads, onLoop] = [`${directory}/threads`, `${directory}/loop`];
  await fill(onThreads);
  for (const name of [".kafka_cleanshutdown", "recovery-point-offset-checkpoint"])
    fs.rmSync(`${onThreads}/${name}`);
  const damaged = `${onThreads}/large-1/${SEGMENT}.log`;
  fs.writeFileSync(damaged, fs.readFileSync(damaged).fill(1, 5_000_000, 5_000_001));
  fs.cpSync(onThreads, onLoop, { recursive: true });

  const runtime = nodeRuntime();
  const workers = runtime.workers.threads(2);
  const run = context.mock.method(workers, "run");
  const threads = context.mock.method(runtime.workers, "threads", () => workers, { times: 1 });
  await (await startBroker({ dataDir: onThreads, config, runtime })).close();
  assert.deepEqual(threads.mock.calls[0]?.arguments, [3]);
  assert.ok(run.mock.callCount() >= 2);
  // Worker threads are used only for a real disk, so this forces recovery on the event loop.
  Object.assign(runtime.disk, { outlivesProcess: false });
  await (await startBroker({ dataDir: onLoop, config, runtime })).close();

  assert.ok(fs.statSync(damaged).size < 5_000_000);
  for (const partition of [0, 1]) {
    for (const ending of ["log", "index", "timeindex", "txnindex"]) {
      const file = `large-${partition}/${SEGMENT}.${ending}`;
      assert.ok(
        fs.readFileSync(`${onThreads}/${file}`).equals(fs.readFileSync(`${onLoop}/${file}`)),
        file,
      );
    }
  }
});
