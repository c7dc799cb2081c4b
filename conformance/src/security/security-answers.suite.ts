import assert from "node:assert/strict";
import { apis } from "@naru/protocol";
import { nodeRuntime } from "@naru/runtime/node";
import { apacheKafka } from "@naru/harness/prerequisites";
import { RawSession, type ApiName } from "@naru/harness/security/raw-session";
import {
  grant,
  PASSWORD,
  startSecured,
  type SecuredBroker,
} from "@naru/harness/security/secured-broker";
import { TestKeys } from "@naru/harness/security/test-keys";
import { until, within } from "@naru/harness/waiting";
import { acceptedBy } from "../protocol/differential/accepted-differences.ts";
import { describe, differencesOf, type Difference } from "../protocol/differential/difference.ts";
import { flattenResponse, type FlatResponse } from "../protocol/differential/normalize-response.ts";
import type { Suite } from "../runner/suite.ts";
import { saslExchanges } from "./sasl-exchanges.ts";
import { checkSameTools, untilApplied } from "./tool-comparison.ts";
import {
  GROUP,
  sampleRequests,
  SHARE_GROUP,
  TRANSACTIONAL_ID,
  type SampleTopic,
} from "../../../packages/broker/test/security/sample-requests.ts";
import { enableShareGroups, shareQueueSettings } from "../storage/share-queue.ts";
import { newestCommonVersion } from "../newer-kafka/newer-apis.ts";

const { network } = nodeRuntime();
const users = ["nobody", "viewer", "worker", "member", "denied", "prefixed", "local"];
const resourceNames = { group: GROUP, transactionalId: TRANSACTIONAL_ID };
const deny = { permissionType: "deny" } as const;
const acls = [
  ...grant("viewer", ["describe"], {
    topic: "*",
    group: "*",
    transactionalId: "*",
    cluster: "kafka-cluster",
  }),
  ...grant("worker", ["read", "write"], { topic: "orders-a", ...resourceNames }),
  ...grant("worker", ["read", "delete"], { group: SHARE_GROUP }),
  ...grant("member", ["all"], resourceNames),
  ...grant("denied", ["all"], { topic: "*", group: "*" }),
  ...grant("denied", ["create", "delete", "read"], { topic: "*" }, deny),
  ...grant("denied", ["all"], { topic: "secret", group: "other" }, deny),
  ...grant("prefixed", ["read", "create", "alter"], { topic: "orders-", group: GROUP }),
  ...grant("local", ["read", "alterConfigs"], { topic: "secret" }, { host: "127.0.0.1" }),
  ...grant("local", ["all"], { topic: "*", ...resourceNames }, { host: "10.0.0.1" }),
];

/** Flattened responses, keyed by a description of the request. */
type Responses = Map<
  string,
  Pick<Difference, "api" | "version" | "request"> & { leaves: FlatResponse }
>;

/** Sends the same requests as seven users to Naru and Apache Kafka, and compares the responses. */
export const securityResponses: Suite = {
  name: "security-answers",
  about: "authorization errors, filtered responses, SASL exchanges and tools match Apache Kafka's",
  targets: ["naru"],
  needs: [apacheKafka],
  limitMs: 450_000,
  checkLimitMs: 200_000,
  async run({ check, directory, note, isLong }) {
    const settings = {
      "listener.name.sasl_plaintext.plain.connections.max.reauth.ms": "3600000",
      "connection.failed.authentication.delay.ms": "0",
      "log.retention.ms": "-1",
      ...shareQueueSettings,
    };
    const options = { keys: await TestKeys.make(directory), users, settings };
    await using naru = await startSecured("naru", options);
    await using kafka = await startSecured("apache-kafka", options);
    await check("every API responds to seven users as Kafka does", async () => {
      const [actual, expected] = await Promise.all([
        probeEveryApi(naru, isLong),
        probeEveryApi(kafka, isLong),
      ]);
      note(`${actual.size} requests`);
      compare(actual, expected);
    });
    await check("authentication exchanges match Kafka's", async () =>
      compare(await probeSaslExchanges(naru), await probeSaslExchanges(kafka)),
    );
    await checkSameTools(check, { naru, kafka }, isLong);
  },
};

/** Creates the ACLs, topics, groups with offsets, and an open transaction. */
async function createResources(secured: SecuredBroker): Promise<SampleTopic[]> {
  const admin = secured.kafka.admin();
  const names = ["orders-a", "secret"];
  await admin.createAcls(acls);
  for (const name of names) await admin.createTopic({ name });
  await admin.alterConsumerGroupOffsets(
    GROUP,
    names.map((topic) => ({ topic, partition: 0, offset: 0 })),
  );
  using session = await RawSession.open(network, secured.broker.bootstrap);
  const id = { transactionalId: TRANSACTIONAL_ID, transactionTimeoutMs: 900_000 };
  await until("an open transaction", 60_000, async () => {
    await session.send("FindCoordinator", { keyType: 1, coordinatorKeys: [TRANSACTIONAL_ID] });
    const transaction = {
      ...id,
      ...(await session.send("InitProducerId", id)),
      topics: names.map((name) => ({ name, partitions: [0] })),
    };
    return (
      (await session.errorsOf("AddPartitionsToTxn", { transactions: [transaction] })) === "NONE" ||
      undefined
    );
  });
  await enableShareGroups(secured.broker);
  await until("a share group", 60_000, async () => {
    await admin.alterShareGroupOffsets(
      SHARE_GROUP,
      names.map((topic) => ({ topic, partition: 0, startOffset: 0 })),
    );
    return true;
  });
  await untilApplied(secured);
  const known = await Promise.all(
    names.map(async (name) => ({ name, topicId: (await admin.describeTopic(name)).topicId })),
  );
  return [...known, { name: "missing", topicId: "AAAAAAAAAAAAAAAAAAAAAg" }];
}

async function probeEveryApi(secured: SecuredBroker, isLong: boolean): Promise<Responses> {
  const topics = await createResources(secured);
  const names = {
    topicNameOf: (id: string) => `id of ${topics.find(({ topicId }) => topicId === id)?.name}`,
    producerNameOf: (id: number) => (id < 0 ? "none" : "one"),
  };
  const requests = Object.entries(sampleRequests).flatMap(([name, samples]) => {
    const api = name as ApiName;
    const { minVersion } = apis[api];
    const last = newestCommonVersion(apis[api]);
    if (last < minVersion) return [];
    const all = Array.from({ length: last - minVersion + 1 }, (_, index) => minVersion + index);
    return [...new Set(isLong ? all : [minVersion, last])].flatMap((version) =>
      samples(version, topics).map((request) => ({ api, version, request })),
    );
  });
  const responses: Responses = new Map();
  for (const user of users) {
    using session = await RawSession.open(network, secured.addresses.SASL_PLAINTEXT);
    assert.equal(await session.plain(user, PASSWORD), "");
    for (const [index, probe] of requests.entries()) {
      const { api, request, version } = probe;
      const response = await within(
        `${api} ${version}`,
        40_000,
        session.send(api, request, version),
      );
      responses.set(`security as ${user}, request ${index}`, {
        ...probe,
        leaves: flattenResponse(response, names),
      });
    }
  }
  return responses;
}

async function probeSaslExchanges({ addresses }: SecuredBroker): Promise<Responses> {
  const responses: Responses = new Map();
  for (const [name, runExchange] of Object.entries(saslExchanges)) {
    using session = await RawSession.open(network, addresses.SASL_PLAINTEXT);
    const transcript = JSON.stringify([
      await runExchange(session),
      await session.probe(),
      await session.probe(),
    ]);
    responses.set(`security, ${name}`, {
      api: "Login",
      version: 0,
      request: name,
      leaves: new Map([[name, transcript]]),
    });
  }
  return responses;
}

function compare(actual: Responses, expected: Responses): void {
  const differences = [...actual].flatMap(([at, { leaves, ...probe }]) =>
    differencesOf(leaves, expected.get(at)!.leaves).map((leaf) => ({ at, ...probe, ...leaf })),
  );
  const unaccepted = differences.filter((difference) => acceptedBy(difference) === undefined);
  const kinds = new Map(
    unaccepted.map((one) => [
      `${one.api} ${one.path.split(".").at(-1)} ${one.naru}`,
      describe(one),
    ]),
  );
  if (kinds.size > 0) throw new Error([...kinds.values()].join("\n"));
}
