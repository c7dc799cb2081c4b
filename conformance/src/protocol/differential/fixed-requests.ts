import assert from "node:assert/strict";
import { calls } from "@naru/harness/wire/calls";
import { WireConnection } from "@naru/harness/wire/connection";
import type { SuiteContext } from "../../runner/suite.ts";
import { probeQuotas } from "../scenarios/client-quotas.ts";
import { probeCluster } from "../scenarios/cluster.ts";
import { knownDifferences } from "../scenarios/known-differences.ts";
import { probeLoggers } from "../scenarios/loggers.ts";
import { probePlacement } from "../scenarios/placement.ts";
import { probeProduce } from "../scenarios/produce.ts";
import { probeReads } from "../scenarios/read.ts";
import { probeCredentials } from "../scenarios/scram-credentials.ts";
import { probeSecurity } from "../scenarios/security.ts";
import { type Responses, Scenario } from "../scenarios/scenario.ts";
import { newerApis } from "../../newer-kafka/newer-apis.ts";
import type { BrokerPair } from "./broker-pair.ts";
import type { BrokerSide } from "./broker-side.ts";

const scenarios = {
  produce: probeProduce,
  reading: probeReads,
  cluster: probeCluster,
  security: probeSecurity,
  quotas: probeQuotas,
  credentials: probeCredentials,
  placement: probePlacement,
  loggers: probeLoggers,
} as const;

/**
 * Sends fixed lists of valid and invalid requests to both brokers, and compares the responses. The
 * requests leave quotas behind, so no other check can use the brokers afterwards.
 */
export async function compareFixedRequests(
  { naru, kafka }: BrokerPair,
  { check }: SuiteContext,
): Promise<void> {
  await check("each supported API has the same versions as in Kafka", async () => {
    const [actual, expected] = await Promise.all([versionsOf(naru), versionsOf(kafka)]);
    assertSame({ actual, expected });
  });

  for (const [name, probe] of Object.entries(scenarios)) {
    await check(`fixed ${name} requests match Kafka`, async () => {
      const [actual, expected] = await Promise.all([
        responsesOf(naru, probe),
        responsesOf(kafka, probe),
      ]);
      assert.deepEqual(new Set(actual.keys()), new Set(expected.keys()));
      assertSame({ actual, expected });
    });
  }
}

function assertSame({ actual, expected }: { actual: Responses; expected: Responses }): void {
  const found = [...actual.keys()]
    .filter((key) => !knownDifferences.has(key) && actual.get(key) !== expected.get(key))
    .map((key) => `${key}\n  Kafka: ${expected.get(key)}\n  Naru:  ${actual.get(key)}`);
  assert.equal(found.length, 0, `${found.length} differences\n${found.join("\n")}`);
}

async function responsesOf(
  { broker }: BrokerSide,
  probe: (scenario: Scenario) => Promise<void>,
): Promise<Responses> {
  using connection = await WireConnection.open(broker);
  const scenario = new Scenario(connection, () => WireConnection.open(broker));
  await probe(scenario);
  return scenario.responses;
}

async function versionsOf({ broker }: BrokerSide): Promise<Responses> {
  using connection = await WireConnection.open(broker);
  const { apiKeys } = await connection.response(calls.apiVersions, 3, {
    clientSoftwareName: "conformance",
    clientSoftwareVersion: "1",
  });
  return new Map(
    apiKeys
      .filter(({ apiKey }) => !newerApis.some(({ key }) => key === apiKey))
      .map(({ apiKey, minVersion, maxVersion }) => [
        `key ${apiKey}`,
        `${minVersion}-${maxVersion}`,
      ]),
  );
}
