import assert from "node:assert/strict";
import { test } from "node:test";
import { clusterBehind } from "@naru/client/tools";
import { StaleBroker, THREE_BROKERS } from "@naru/harness/simulation/stale-broker";
import { startCluster } from "@naru/testing";
import { commands } from "../src/commands.ts";
import type { Io } from "../src/io.ts";
import { parseArguments } from "../src/program.ts";
import type { Services } from "../src/services.ts";

test("commands report the current state, although the bootstrap server is stale", async () => {
  await using cluster = await startCluster(THREE_BROKERS);
  const stale = new StaleBroker(cluster);
  const services = {
    runtime: cluster.runtime("cli"),
    connect: async () => clusterBehind(stale.connect("cli")),
    kafka: async () => stale.connect("cli"),
  } as Partial<Services> as Services;

  const naru = async (line: string): Promise<string> => {
    const lines: string[] = [];
    const io = { out: (text) => void lines.push(text), err: (text) => void lines.push(text) } as Io;
    const parsed = parseArguments(line.split(" "), commands, io);
    assert.ok(typeof parsed !== "number");

    const run = await parsed.command.load();
    await cluster.run(run(parsed.options, services, io));
    return lines.join("\n");
  };

  await cluster.run(async () => {
    await stale.createTopic("t", 1, { "min.insync.replicas": "2" });
    await stale.placeCoordinators(1);
    await stale.isolate();
    await stale.send("t", "abc");

    const member = stale.connectToOthers().consumer({ groupId: "app", topics: ["t"] });
    await member.poll({ timeoutMs: 10_000 });
  });

  assert.match(await naru("topic describe t --json"), /"leader":2,.*"isr":\[2,3\].*"endOffset":3/);
  assert.match(await naru("broker safe-to-stop 2"), /not safe to stop\.\n.*t-0/s);
  assert.match(await naru("group describe app"), /Stable/);
  await assert.rejects(naru("streams reset app --dry-run"), /still active/);
});
