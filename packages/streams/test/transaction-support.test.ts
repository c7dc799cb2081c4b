import assert from "node:assert/strict";
import { test } from "node:test";
import type { BrokerOptions } from "@naru/broker";
import { withMaxVersions, type Imitation } from "@naru/harness/simulation/imitated-brokers";
import type { ErrorName } from "@naru/protocol";
import { atLeastOnce, countTopology, StreamsFixture } from "./test-cluster.ts";

function failingInit(error: ErrorName, isFailing = () => true): Imitation {
  return (request) => {
    const { transactionalId } = request.body as { transactionalId?: string | null };
    const fails = request.api === "InitProducerId" && transactionalId !== null && isFailing();
    return fails ? request.fail(error) : request.handle();
  };
}

const kafka36 = withMaxVersions({ Fetch: 15 });
const unwritableLog = failingInit("COORDINATOR_NOT_AVAILABLE");

const clusters: Record<string, [RegExp, BrokerOptions["config"], Imitation?]> = {
  "Kafka 2.4": [
    /requires Apache Kafka 2\.5/,
    {},
    withMaxVersions({ Metadata: 9, Produce: 8, Fetch: 11, OffsetCommit: 8, TxnOffsetCommit: 2 }),
  ],
  "a broker without the transaction APIs": [
    /TxnOffsetCommit is not supported.*supports transactions/,
    {},
    withMaxVersions({ TxnOffsetCommit: -1, EndTxn: -1 }),
  ],
  "a broker that rejects transactional IDs": [
    /INVALID_REQUEST.*supports transactions/,
    {},
    failingInit("INVALID_REQUEST"),
  ],
  "a missing ACL": [
    /Allow WRITE on the transactional IDs/,
    {},
    failingInit("TRANSACTIONAL_ID_AUTHORIZATION_FAILED"),
  ],
  "a low maximum timeout": [
    /producer\.transactionTimeoutMs to at most/,
    { "transaction.max.timeout.ms": 20_000 },
  ],
  "too few brokers": [
    /replication\.factor is 3 and the number of brokers is 1/,
    { "transaction.state.log.replication.factor": 3 },
  ],
  "too few replicas before Kafka 3.7": [
    /min\.isr is 2 and its replication factor is 1/,
    { "transaction.state.log.min.isr": 2 },
    (request) => (request.api === "ApiVersions" ? kafka36 : unwritableLog)(request),
  ],
};

for (const [name, [cause, config, imitation]] of Object.entries(clusters)) {
  test(`with ${name}, start fails promptly and names at_least_once, which works`, () =>
    StreamsFixture.run(
      1,
      async (fixture) => {
        const { builder } = countTopology();
        const startMs = fixture.sim.clock.monotonicMs();
        await assert.rejects(fixture.start(builder), ({ message }: Error) => {
          assert.match(message, cause);
          assert.match(message, /processingGuarantee: "at_least_once"/);
          return true;
        });
        assert.ok(fixture.sim.clock.monotonicMs() - startMs < 12_000);

        await fixture.start(builder, atLeastOnce);
        await fixture.send([["k", "a"]]);
        assert.deepEqual(await fixture.results(), ["a=1"]);
      },
      config,
      imitation,
    ));
}

test("start outlasts an outage of the transaction coordinator", () => {
  let isDown = true;
  return StreamsFixture.run(
    1,
    async (fixture) => {
      fixture.sim.clock.schedule(70_000, () => (isDown = false));
      await fixture.start(countTopology().builder);
      await fixture.send([["k", "a"]]);
      assert.deepEqual(await fixture.results(), ["a=1"]);
    },
    { "transaction.state.log.min.isr": 2 },
    failingInit("COORDINATOR_NOT_AVAILABLE", () => isDown),
  );
});

test("without access to the broker's configuration, start fails after taskTimeoutMs", () =>
  StreamsFixture.run(
    1,
    (fixture) =>
      assert.rejects(fixture.start(countTopology().builder, { taskTimeoutMs: 1_000 }), {
        code: "TASK_TIMED_OUT",
        message: /replication\.factor.*"at_least_once"/,
      }),
    { "transaction.state.log.replication.factor": 3 },
    withMaxVersions({ DescribeConfigs: -1 }),
  ));
