// Goal: after a brief fault, each kind of client works again, or has reported that it stopped.
// Method: all clients run on one broker in virtual time. The fault starts before their first use,
// or while they run. The table lists the clients that stop, as the manual's error tables describe.
import assert from "node:assert/strict";
import { test } from "node:test";
import { Kafka, type AclBinding } from "@naru/client";
import type { ErrorName } from "@naru/protocol";
import { silentLogger } from "@naru/runtime";
import { startCluster, type Cluster, type RequestFailure } from "@naru/testing";
import { CLIENT_ID, clients, OUTPUT, USER } from "./clients.fixture.ts";

/** Starts a fault, and returns the function that ends it. */
type Fault = (cluster: Cluster, operator: Kafka) => Promise<() => unknown>;

const wrongPassword: Fault = async (cluster, operator) => {
  const setPassword = (password: string) =>
    operator
      .admin()
      .alterUserScramCredentials([{ user: USER.username, mechanism: "SCRAM-SHA-512", password }]);

  await setPassword("other");
  await cluster.brokers[0]!.stop();
  await cluster.brokers[0]!.start();
  return () => setPassword(USER.password);
};

function denied(
  resourceType: AclBinding["resourceType"],
  operation: AclBinding["operation"] = "all",
): Fault {
  const principal = `User:${USER.username}`;
  const acl: AclBinding = {
    resourceType,
    resourceName: "*",
    patternType: "literal",
    principal,
    host: "*",
    operation,
    permissionType: "deny",
  };
  return async (_, operator) => {
    await operator.admin().createAcls([acl]);
    return () => operator.admin().deleteAcls([acl]);
  };
}

function failing(error: ErrorName, apis: readonly RequestFailure["api"][]): Fault {
  return async (cluster) => {
    const filter = { clientId: CLIENT_ID, times: 1_000_000 };
    const faults = apis.map((api) => cluster.failNext({ api, error, ...filter }));
    return () => {
      assert.ok(
        faults.some(({ count }) => count > 0),
        "no request met the fault",
      );
      for (const fault of faults) fault.clear();
    };
  };
}

const LOOKUPS = ["FindCoordinator", "OffsetFetch"] as const;
const HEARTBEATS = ["Heartbeat", "ConsumerGroupHeartbeat", "ShareGroupHeartbeat"] as const;
const COMMITS = ["OffsetCommit", "EndTxn"] as const;
const serverError = (...apis: RequestFailure["api"][]) => failing("UNKNOWN_SERVER_ERROR", apis);

const STREAMS = ["streams", "streams-tx"];
const MEMBERS = [...STREAMS, "kafkajs-consumer"];
const FIXED_IDS = ["producer-tx", "streams-tx", "kafkajs-tx"];

/** Each fault, with the clients that it stops at first use and, if they differ, while running. */
const table: Record<string, [fault: Fault, atFirstUse: string[], whileRunning?: string[]]> = {
  "a rejected password": [wrongPassword, [...STREAMS, "producer-tx"], MEMBERS],
  "a denied topic": [denied("topic"), STREAMS, MEMBERS],
  "a denied write": [denied("topic", "write"), STREAMS],
  "a denied group": [denied("group"), MEMBERS],
  "a denied transactional id": [
    denied("transactionalId"),
    ["producer-tx", "streams-tx"],
    FIXED_IDS,
  ],
  "an unavailable coordinator": [
    failing("COORDINATOR_NOT_AVAILABLE", [...LOOKUPS, ...HEARTBEATS, ...COMMITS, "InitProducerId"]),
    [],
  ],
  "a server error in a lookup": [
    serverError(...LOOKUPS, "ListOffsets"),
    [...MEMBERS, "producer-tx"],
    [],
  ],
  "a server error in a write": [
    serverError("InitProducerId", "Produce"),
    [...STREAMS, "producer-tx"],
    STREAMS,
  ],
  "a server error in a fetch": [serverError("Fetch", "ShareFetch"), []],
  "a server error in a heartbeat": [serverError("JoinGroup", ...HEARTBEATS), MEMBERS, []],
  "a server error in a commit": [
    serverError(...COMMITS, "ShareAcknowledge"),
    [...FIXED_IDS, "kafkajs-consumer"],
  ],
};

const names = Object.keys(clients);

async function startApplications(cluster: Cluster, operator: Kafka) {
  await operator.admin().createTopics([OUTPUT, ...names].map((name) => ({ name })));
  const writer = operator.producer({ enableIdempotence: false });
  const completed = new Set<string>();
  const stops = new Map<string, unknown>();

  const options = {
    bootstrapServers: cluster.bootstrapServers,
    runtime: cluster.runtime("app"),
    logger: silentLogger,
    clientId: CLIENT_ID,
    sasl: { mechanism: "SCRAM-SHA-512", ...USER },
    consumer: { fetchMaxWaitMs: 5_000 },
  } as const;
  const uses = names.map((name) =>
    clients[name]!({
      name,
      options,
      kafka: new Kafka(options),
      done: (value) => completed.add(`${name} ${String(value)}`),
      stopped: (error) => stops.set(name, error),
    }),
  );

  /** Uses each client, and then waits. */
  const round = async (value: string, waitMs: number): Promise<void> => {
    for (const use of uses) Promise.resolve(use(value)).catch(() => {});
    await writer.send(names.map((name) => ({ topic: name, key: name, value })));
    await operator.runtime.clock.after(waitMs);
  };

  /** Returns the clients that have not completed a value. */
  const missing = async (expected: string): Promise<string[]> => {
    await using reader = operator.consumer({
      topics: [OUTPUT],
      autoOffsetReset: "earliest",
      isolationLevel: "read_committed",
    });
    for await (const { key, value } of reader.records({ until: "end" }))
      completed.add(`${String(key)} ${String(value)}`);
    return names.filter((name) => !completed.has(`${name} ${expected}`));
  };

  return { round, missing, stops };
}

async function run(fault: Fault, isRunning: boolean, expectedStops: string[]): Promise<void> {
  const acls = ["topic", "group", "transactionalId"].map((type) => ({
    user: USER.username,
    allow: ["ALL" as const],
    [type]: "*",
  }));
  const security = { users: { [USER.username]: USER.password }, acls };
  await using cluster = await startCluster({ time: "virtual", brokers: 1, seed: 1, security });
  const runtime = cluster.runtime("operator");
  const operator = new Kafka({ ...cluster.clientOptions(), runtime, logger: silentLogger });

  await cluster.run(async () => {
    const { round, missing, stops } = await startApplications(cluster, operator);
    if (isRunning) {
      await round("start", 7_000);
      await round("before", 3_000);
      assert.deepEqual(await missing("before"), []);
    }

    const end = await fault(cluster, operator);
    await runtime.clock.after(100);
    await round("during", 7_000);
    await end();
    await runtime.clock.after(2_000);

    await round("after", 7_000);

    // The open transaction of a stopped producer blocks the output until it times out.
    const isSilent = (name: string): boolean => !stops.has(name);
    let dead = names;
    for (let count = 0; count < 15 && dead.some(isSilent); count += 1) {
      await round("last", 6_000);
      dead = await missing("last");
    }

    assert.deepEqual(dead.filter(isSilent), [], "stopped without an error");
    assert.deepEqual(dead.toSorted(), expectedStops.toSorted(), [...stops].join("\n"));
  });
}

for (const [name, [fault, atFirstUse, whileRunning = atFirstUse]] of Object.entries(table)) {
  test(`${name} at first use`, () => run(fault, false, atFirstUse));
  test(`${name} while running`, () => run(fault, true, whileRunning));
}
