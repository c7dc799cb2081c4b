import assert from "node:assert/strict";
import { test } from "node:test";
import { CommandRig, type CommandResult } from "./command.fixture.ts";

const AT = "--bootstrap-server dead:9092,localhost:9092";

test("an unresponsive bootstrap host delays commands and Kafka tools by less than a second", async () => {
  const rig = await CommandRig.start({ "group.initial.rebalance.delay.ms": 0 });
  rig.sim.links.unplug("dead");
  const quickly = async (what: string, run: () => Promise<CommandResult>): Promise<string> => {
    const startMs = rig.sim.clock.monotonicMs();
    const { code, out, err } = await run();
    const elapsedMs = rig.sim.clock.monotonicMs() - startMs;
    assert.equal(code, 0, `${what}: ${err}`);
    assert.ok(elapsedMs >= 500 && elapsedMs < 1_000, `${what} took ${elapsedMs} ms`);
    return out;
  };
  assert.match(await quickly("broker list", () => rig.line(`broker list ${AT}`)), /running/);
  for (const line of [
    "topic create orders",
    "produce orders",
    "consume orders --from-beginning --max-messages 1",
    "topic describe orders",
    "group list",
    "feature describe",
  ]) {
    await quickly(line, () => rig.line(`${line} ${AT}`, "a\n"));
  }
  for (const [tool, line] of [
    ["kafka-topics", "--describe"],
    ["kafka-configs", "--describe --topic orders"],
    ["kafka-consumer-groups", "--list"],
    ["kafka-get-offsets", "--topic orders"],
    ["kafka-broker-api-versions", ""],
    ["kafka-console-producer", "--topic orders"],
    ["kafka-console-consumer", "--topic orders --from-beginning --max-messages 1"],
  ] as const) {
    await quickly(tool, () => rig.kafkaTool(tool, `${AT} ${line}`.trim(), "a\n"));
  }
});
