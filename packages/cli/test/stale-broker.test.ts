import assert from "node:assert/strict";
import { test } from "node:test";
import { clusterBehind, type KafkaOptions } from "@naru/client/tools";
import { StaleBroker, THREE_BROKERS } from "@naru/harness/simulation/stale-broker";
import { startCluster } from "@naru/testing";
import { commands } from "../src/commands.ts";
import type { Io } from "../src/io.ts";
import { kafkaTools } from "../src/kafka-tools/tool-table.ts";
import { parseArguments } from "../src/program.ts";
import type { Services } from "../src/services.ts";

type TestCluster = Awaited<ReturnType<typeof startCluster>>;

/** Returns a function that runs a command or a Kafka tool, and resolves to its output. */
function shell(
  cluster: TestCluster,
  options: Partial<KafkaOptions> = {},
): (line: string) => Promise<string> {
  const connect = () => new StaleBroker(cluster).connect("cli", options);
  const services = {
    runtime: cluster.runtime("cli"),
    connect: async () => clusterBehind(connect()),
    kafka: async () => connect(),
  } as Partial<Services> as Services;

  return async (line) => {
    const lines: string[] = [];
    const io = { out: (text) => void lines.push(text), err: (text) => void lines.push(text) } as Io;
    const [name = "", ...args] = line.split(" ");

    if (name in kafkaTools) {
      const tool = await kafkaTools[name as keyof typeof kafkaTools]();
      await cluster.run(tool(["--bootstrap-server", "unused:1", ...args], services, io));
    } else {
      const parsed = parseArguments([name, ...args], commands, io);
      assert.ok(typeof parsed !== "number");
      const run = await parsed.command.load();
      await cluster.run(run(parsed.options, services, io));
    }
    return lines.join("\n");
  };
}

test("commands report the current state, although the bootstrap server is stale", async () => {
  await using cluster = await startCluster(THREE_BROKERS);
  const stale = new StaleBroker(cluster);
  const naru = shell(cluster);

  await cluster.run(async () => {
    await stale.createTopic("t", 1, { "min.insync.replicas": "2" });
    await stale.placeCoordinators(1);
    await stale.isolate();
    await stale.send("t", "abc");

    const others = stale.connectToOthers();
    await others.admin().createTopic({ name: "later", replicationFactor: 2 });
    await others.consumer({ groupId: "app", topics: ["t"] }).poll({ timeoutMs: 10_000 });
  });

  assert.match(await naru("topic describe t --json"), /"leader":2,.*"isr":\[2,3\].*"endOffset":3/);
  assert.match(await naru("broker safe-to-stop 2"), /not safe to stop\.\n.*t-0/s);
  assert.match(await naru("group describe app"), /Stable/);
  await assert.rejects(naru("streams reset app --dry-run"), /still active/);
  assert.match(await naru("topic list"), /later/);
  assert.match(await naru("kafka-topics --describe --under-replicated-partitions"), /Topic: t\t/);
  assert.match(await naru("kafka-get-offsets"), /later:0:0/);
  assert.match(await naru("kafka-groups --list"), /app/);
  assert.match(await naru("kafka-configs --describe --topic later"), /^Dynamic configs/);

  // These ask the stale broker itself.
  assert.match(await naru("kafka-configs --describe --broker 1"), /^Dynamic configs for broker 1/);
  assert.doesNotMatch(await shell(cluster, { metadataCrossCheck: false })("topic list"), /later/);
});

for (const [frozenIds, limitMs] of [
  [[], 100],
  [[1], 600],
  [[1, 3], 2_100],
] as const) {
  test(`with ${frozenIds.length} frozen brokers, a command takes under ${limitMs} ms`, async () => {
    await using cluster = await startCluster(THREE_BROKERS);
    await cluster.createTopic("t");
    for (const id of frozenIds) cluster.brokers[id - 1]!.pause();
    const { clock } = cluster.runtime("cli");
    const startMs = clock.monotonicMs();

    assert.match(await shell(cluster, { bootstrapServers: "broker-2:9092" })("topic list"), /^t /m);
    assert.ok(clock.monotonicMs() - startMs < limitMs);
  });
}
