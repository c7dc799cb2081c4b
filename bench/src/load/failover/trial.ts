// Injects one fault into a new cluster while all clients run, and prints their resumptions as JSON.
// It must be started with spawnIsolated.
//   trial.ts FAULT STEADY_MS PATH_OF_RUN_JS
import assert from "node:assert/strict";
import * as path from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { javaArgs } from "@naru/harness/apache-kafka/installation";
import { eventually, untilInSync } from "@naru/harness/brokers/mixed-nodes";
import { NamespacedCluster } from "@naru/harness/network/namespaced-cluster";
import { PEER_VERSION } from "../../brokers/apache-kafka.ts";
import { CONTROL } from "../../measure/report.ts";
import { ClientProcess } from "./client-process.ts";
import {
  ELECTION,
  type FaultName,
  faults,
  LIMIT_SECONDS,
  operations,
  READ_TOPIC,
  type Resumption,
  SEND_PAUSE_MS,
  WRITE_TOPIC,
} from "./failover-load.ts";

const POLL_MS = 500;

const [fault = "", steadyMs = "", program = ""] = process.argv.slice(2);
const javaProgram = javaArgs([path.join(import.meta.dirname, "Failover.java")], {
  version: PEER_VERSION,
});
const commands: Readonly<Record<string, readonly [string, ...string[]]>> = {
  naru: [process.execPath, program, "naru"],
  [CONTROL]: [process.execPath, program, "naru"],
  listener: [process.execPath, program, "listener"],
  kafkajs: [process.execPath, program, "kafkajs"],
  java: ["java", ...javaProgram, READ_TOPIC, WRITE_TOPIC, String(SEND_PAUSE_MS)],
};

console.log(JSON.stringify(await measure()));
process.exit(0);

async function measure(): Promise<Resumption[]> {
  await using stack = new AsyncDisposableStack();
  const cluster = await NamespacedCluster.start(stack, "naru");
  await cluster.createTopics([READ_TOPIC, WRITE_TOPIC]);
  const clients = await startClients(stack, cluster);

  const firstFeed = stack.use(feed(cluster));
  await eventually("progress of all clients", () => assert.ok(haveAllCompleted(clients, 0)));
  await using kafka = cluster.observer();
  await untilInSync(kafka.admin());

  const steadySinceMs = Date.now();
  await sleep(Number(steadyMs));
  assert.ok(haveAllCompleted(clients, steadySinceMs), "a client stalled before the fault");

  const faultMs = Date.now();
  const secondsUntil = (ms = Infinity): number => Math.min((ms - faultMs) / 1_000, LIMIT_SECONDS);
  await faults[fault as FaultName](cluster.victim.host);
  const injectedMs = Date.now();
  await firstFeed.disposeAsync();

  await cluster.untilElected(READ_TOPIC);
  const election = { client: ELECTION, seconds: secondsUntil(Date.now()) };
  // A new producer finds the new leader at once, so no consumer waits for a producer's failover.
  stack.use(feed(cluster));

  while (!haveAllCompleted(clients, injectedMs) && secondsUntil(Date.now()) < LIMIT_SECONDS)
    await sleep(POLL_MS);
  assert.ok(await cluster.isVictimFenced(), "the fault ended early");

  const resumptions = clients.flatMap((client) =>
    client.operations.map((operation) => ({
      client: client.name,
      operation,
      seconds: secondsUntil(client.firstCompletionMs(operation, injectedMs)),
    })),
  );
  return [...resumptions, ...operations.map((operation) => ({ ...election, operation }))];
}

async function startClients(
  stack: AsyncDisposableStack,
  cluster: NamespacedCluster,
): Promise<ClientProcess[]> {
  const clients: ClientProcess[] = [];
  for (const [name, command] of Object.entries(commands)) {
    const prefix = `group-${clients.length}`;
    const groupId = await cluster.findId(prefix, "group", "survivor");
    const victimGroupId = await cluster.findId(prefix, "group", "victim");

    const args = [cluster.bootstrap, groupId, victimGroupId];
    clients.push(stack.use(new ClientProcess(name, [...command, ...args])));
  }
  return clients;
}

/** Sends records for the consumers with a new producer, until the result is disposed. */
function feed(cluster: NamespacedCluster): AsyncDisposableStack {
  const kafka = cluster.observer();
  const producer = kafka.producer();
  const send = (): void =>
    void producer.send({ topic: READ_TOPIC, value: String(Date.now()) }).catch(() => {});

  const stack = new AsyncDisposableStack();
  stack.defer(() => kafka.close({ timeoutMs: 0 }));
  stack.adopt(setInterval(send, SEND_PAUSE_MS), clearInterval);
  return stack;
}

/** Returns whether every client has written and read a record that was sent after `sinceMs`. */
function haveAllCompleted(clients: readonly ClientProcess[], sinceMs: number): boolean {
  return clients.every((client) =>
    client.operations.every((each) => client.firstCompletionMs(each, sinceMs) !== undefined),
  );
}
