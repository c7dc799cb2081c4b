// Goal: failure scenarios have the same outcome on Apache Kafka as in the simulation, as far as
// kill -9 can reproduce them, and Kafka's verifiable producer confirms the measurements. The test
// takes five minutes, so run it manually:
//
//   LAB_KAFKA_HOME=./kafka node --conditions=@naru/source --test THIS_FILE
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { createInterface } from "node:readline";
import { test } from "node:test";
import * as lab from "@naru/lab/tools";
import { nodeRuntime } from "@naru/runtime/node";
import { brokerProgram } from "../local-cluster/broker-programs.ts";
import { settingsInArgument } from "./user-settings.ts";
import { LocalCluster } from "../local-cluster/local-cluster.ts";

const kafkaHome = process.env["LAB_KAFKA_HOME"];
const { signal } = new AbortController();
const VERIFIABLE_RATE = 20;

/** Runs trials concurrently. A broker is killed, stopped or started once all trials request it. */
function runConcurrently(cluster: LocalCluster, name: lab.FailureName, args: readonly string[]) {
  const withBarrier = (act: (id: number) => Promise<void>) => {
    const waiting = new Map<number, (() => void)[]>();
    return (id: number) =>
      new Promise<void>((resolve, reject) => {
        const all = [...(waiting.get(id) ?? []), resolve];
        waiting.set(id, all);
        if (all.length === args.length) act(id).then(() => all.map((each) => each()), reject);
      });
  };
  const shared: lab.FailingCluster = {
    access: cluster.access,
    runtime: cluster.runtime,
    clientMachine: () => cluster.clientMachine(),
    kill: withBarrier((id) => cluster.kill(id)),
    stop: withBarrier((id) => cluster.stop(id)),
    start: withBarrier((id) => cluster.start(id)),
  };
  const plan = { cluster: shared, chance: 0.5, signal, onLeftover: assert.ifError };
  return Promise.all(
    args.map((arg) =>
      lab.runTrial(lab.failures[name], {
        ...plan,
        settings: lab.layeredSettings(settingsInArgument(arg)),
      }),
    ),
  );
}

/**
 * Runs kafka-verifiable-producer on a partition led by broker 1, with unclean elections enabled.
 */
async function startVerifiableProducer(cluster: LocalCluster) {
  const kafka = lab.connect(cluster);
  const configs = { "unclean.leader.election.enable": "true" };
  await kafka.admin().createTopic({ name: "witness", replicasAssignments: [[1, 2, 3]], configs });
  const flags = `--topic witness --throughput ${VERIFIABLE_RATE} --bootstrap-server ${cluster.access.bootstrapServers}`;
  const args = [
    "-cp",
    `${kafkaHome}/libs/*`,
    "org.apache.kafka.tools.VerifiableProducer",
    ...flags.split(" "),
  ];
  const java = spawn("java", args, { stdio: ["ignore", "pipe", "ignore"] });
  const acknowledged: { timestamp: number; value: string }[] = [];
  await new Promise((resolve) => {
    createInterface(java.stdout).on("line", (line) => {
      if (line.includes("producer_send_success")) resolve(acknowledged.push(JSON.parse(line)));
    });
  });
  return {
    /** Returns the longest write gap and the data loss since the previous call. */
    async take() {
      const taken = acknowledged.splice(0);
      const lost = new Set(taken.map(({ value }) => value));
      await using consumer = kafka.consumer({ topics: ["witness"], autoOffsetReset: "earliest" });
      for await (const { value } of consumer.records({ until: "end" })) lost.delete(String(value));
      const gaps = taken
        .slice(1)
        .map(({ timestamp }, index) => timestamp - taken[index]!.timestamp);
      return { gapSeconds: Math.max(...gaps) / 1_000, lostSeconds: lost.size / VERIFIABLE_RATE };
    },
    async [Symbol.asyncDispose]() {
      java.kill("SIGKILL");
      await kafka.close();
    },
  };
}

test(
  "failure scenarios have the same outcomes on Apache Kafka as in the simulation",
  { skip: kafkaHome === undefined },
  async (t) => {
    const program = await brokerProgram({ kafkaHome });
    await using cluster = await LocalCluster.prepare({
      program,
      brokerCount: 3,
      runtime: nodeRuntime(),
      signal,
    });
    await cluster.configure({});
    await using java = await startVerifiableProducer(cluster);
    const run = async (name: lab.FailureName, ...args: string[]) => {
      const outcomes = (await runConcurrently(cluster, name, args)).map(
        ({ gapSeconds, audit }) => ({
          gapSeconds,
          ...audit!,
        }),
      );
      const all = [...outcomes, await java.take()];
      for (const [index, each] of all.entries()) {
        t.diagnostic(`${name}, ${args[index] ?? "verifiable producer"}: ${JSON.stringify(each)}`);
      }
      return all;
    };
    const [all, , seenAll] = await run("leader killed", "acks=all", "acks=1");
    const [plain, two, unclean, seenUnclean] = await run(
      "one broker left",
      "acks=all",
      "min.insync.replicas=2",
      "unclean.leader.election.enable=true",
    );
    const [short, long] = await run(
      "consumer killed",
      "session.timeout.ms=6000",
      "session.timeout.ms=45000",
    );

    assert.deepEqual(
      [all, seenAll, plain, two].map((each) => each!.lostSeconds),
      [0, 0, 0, 0],
    );
    assert.ok(unclean!.lostSeconds > 25);
    assert.ok(unclean!.gapSeconds < two!.gapSeconds && unclean!.gapSeconds < plain!.gapSeconds);
    assert.ok(short!.gapSeconds < long!.gapSeconds);
    for (const [ours, theirs] of [
      [all!, seenAll!],
      [unclean!, seenUnclean!],
    ] as const) {
      assert.ok(Math.abs(ours.gapSeconds - theirs.gapSeconds) < 5);
      assert.ok(Math.abs(ours.lostSeconds - theirs.lostSeconds) < 5);
    }
  },
);
