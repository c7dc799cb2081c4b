// What a restore verifies in the logs, and what it adds to them.
import assert from "node:assert/strict";
import * as fs from "node:fs";
import { after, describe, test } from "node:test";
import type { Broker } from "@naru/broker";
import { newDirectory, removeAllDirectories } from "@naru/harness/temp-directories";
import { silentLogger } from "@naru/runtime";
import { startSchemaRegistry } from "@naru/schema-registry";
import { RestClient } from "@naru/schema-registry/tools";
import { backUp, connect, restoreFrom, runtime, start } from "./backup.fixture.ts";

const FIRST_SEGMENT = `${"0".repeat(20)}.log`;
const config = { "transaction.state.log.num.partitions": 1 };

after(removeAllDirectories);
process.setMaxListeners(50);

/** Starts a registry as a separate client of the broker, and returns the IDs of new schemas. */
async function register(broker: Broker, names: string[], topic = "_schemas"): Promise<number[]> {
  const { bootstrapServers } = broker;
  await using registry = await startSchemaRegistry({
    bootstrapServers,
    topic,
    logger: silentLogger,
  });
  const client = new RestClient({ url: registry.url });

  const ids: number[] = [];
  for (const name of names) {
    const schema = JSON.stringify({ type: "fixed", name, size: 1 });
    const { id } = await client.request<{ id: number }>("POST", `/subjects/${name}/versions`, {
      schema,
    });
    ids.push(id);
  }
  const subjects = await client.request<string[]>("GET", "/subjects?deleted=true");
  assert.ok(subjects.every((subject) => !subject.startsWith("_")));
  return ids;
}

const clockSeconds = (): number => Math.floor((runtime.clock.nowMs() - Date.UTC(2026, 0)) / 1_000);

describe("schema IDs after a restore", { concurrency: true }, () => {
  for (const [state, topic] of [
    ["running", "_schemas"],
    ["stopped", "other-schemas"],
    ["crashed", "_schemas"],
  ] as const) {
    test(`follow the clock, for ${topic} of a ${state} broker`, async () => {
      await using broker = await start(undefined, { config });
      const source = broker.dataDir!;
      assert.deepEqual(await register(broker, ["a", "b"], topic), [1, 2]);
      if (state !== "running") await broker.close();
      if (state === "crashed") {
        fs.rmSync(`${source}/.kafka_cleanshutdown`);
        fs.appendFileSync(`${source}/${topic}-0/${FIRST_SEGMENT}`, "a torn batch");
      }
      const archive = await backUp(source, { speed: state === "running" ? 0.2 : 100 });

      const earliest = clockSeconds();
      const { dataDir, output } = await restoreFrom(archive);
      const latest = clockSeconds();
      assert.doesNotMatch(output, /Warning/);
      assert.equal(fs.existsSync(`${dataDir}/.kafka_cleanshutdown`), state === "stopped");

      await using restored = await start(dataDir, { config });
      const [old, first, second] = await register(restored, ["a", "c", "d"], topic);
      assert.ok(first! >= earliest && first! <= latest, `${first} is the time of the restore`);
      assert.deepEqual([old, second], [1, first! + 1]);
    });
  }

  test("a damaged schemas topic is restored with a warning", async () => {
    await using broker = await start(undefined, { config });
    await register(broker, ["a"]);
    await broker.close();
    fs.rmSync(`${broker.dataDir}/.kafka_cleanshutdown`);
    flipBit(`${broker.dataDir}/_schemas-0/${FIRST_SEGMENT}`, "fixed");

    const { output } = await restoreFrom(await backUp(broker.dataDir!, { speed: 100 }));
    assert.match(output, /may reuse schema IDs.*_schemas-0 at offset 0/s);
  });
});

function flipBit(path: string, text: string): void {
  const bytes = fs.readFileSync(path);
  bytes[bytes.indexOf(text)]! ^= 1;
  fs.writeFileSync(path, bytes);
}

test("--check fails on a damaged batch, and the archive can still be restored", async () => {
  await using broker = await start(newDirectory("data"));
  await using kafka = connect(broker);
  const producer = kafka.producer({ compressionType: "none" });
  for (const value of ["first", "second", "third"]) await producer.send({ topic: "orders", value });
  await kafka.close();
  await broker.close();
  const segment = `orders-0/${FIRST_SEGMENT}`;
  flipBit(`${broker.dataDir}/${segment}`, "second");
  const archive = await backUp(broker.dataDir!, { speed: 100 });

  const damage = /orders-0 at offset 1: the batch at byte \d+ of orders-0\/0+\.log does not match/;
  await assert.rejects(restoreFrom(archive, { check: true }), damage);

  const { dataDir, output } = await restoreFrom(archive);
  assert.match(output, damage);
  assert.deepEqual(
    fs.readFileSync(`${dataDir}/${segment}`),
    fs.readFileSync(`${broker.dataDir}/${segment}`),
  );
});
