import assert from "node:assert/strict";
import { kafkaTarget } from "@naru/harness/apache-kafka/server";
import type { RunningBroker, Target } from "@naru/harness/brokers/target";
import { apacheKafka } from "@naru/harness/prerequisites";
import { calls } from "@naru/harness/wire/calls";
import { WireConnection } from "@naru/harness/wire/connection";
import type { Suite } from "../runner/suite.ts";
import { askQuotas } from "./scenarios/client-quotas.ts";
import { askCluster } from "./scenarios/cluster.ts";
import { knownDifferences } from "./scenarios/known-differences.ts";
import { askLoggers } from "./scenarios/loggers.ts";
import { askPlacement } from "./scenarios/placement.ts";
import { askProduce } from "./scenarios/produce.ts";
import { askReading } from "./scenarios/read.ts";
import { askCredentials } from "./scenarios/scram-credentials.ts";
import { askSecurity } from "./scenarios/security.ts";
import { type Responses, Scenario } from "./scenarios/scenario.ts";
import { newerApis } from "../newer-kafka/newer-apis.ts";

const scenarios = {
  produce: askProduce,
  reading: askReading,
  cluster: askCluster,
  security: askSecurity,
  quotas: askQuotas,
  credentials: askCredentials,
  placement: askPlacement,
  loggers: askLoggers,
} as const;

/** Sends a fixed list of requests to Naru and Apache Kafka, and compares the responses. */
export const sameScenario: Suite = {
  name: "same-scenario",
  about: "valid and invalid requests get the same responses from Naru and Apache Kafka",
  targets: ["naru"],
  needs: [apacheKafka],
  async run({ target, check, note }) {
    const ours = await responsesOf(target);
    const theirs = await responsesOf(kafkaTarget);
    note(
      `${theirs.responses.size} questions asked of both, ${knownDifferences.size} known to differ`,
    );
    for (const name of Object.keys(scenarios)) {
      await check(`${name}: all responses are the same`, () => {
        const found = [...theirs.responses]
          .filter(([question]) => question.startsWith(`${name}/`))
          .filter(([question]) => !knownDifferences.has(question.slice(name.length + 1)))
          .flatMap(([question, response]) =>
            difference(question, response, ours.responses.get(question)),
          );
        assert.equal(found.length, 0, `${found.length} differences\n${found.join("\n")}`);
      });
    }
    await check("each supported API has the same versions as in Kafka", () => {
      const found = [...ours.versions].flatMap(([key, versions]) =>
        difference(key, theirs.versions.get(key), versions),
      );
      note(`${ours.versions.size} of ${theirs.versions.size} APIs served`);
      assert.equal(found.length, 0, found.join("\n"));
    });
  },
};

function difference(question: string, theirs?: string, ours?: string): string[] {
  return theirs === ours ? [] : [`${question}\n  Kafka: ${theirs}\n  Naru:  ${ours}`];
}

interface Told {
  readonly responses: Responses;
  /** The version ranges from ApiVersions, by API key. */
  readonly versions: ReadonlyMap<string, string>;
}

async function responsesOf(target: Target): Promise<Told> {
  await using broker = await target.start();
  const responses: Responses = new Map();
  for (const [name, ask] of Object.entries(scenarios)) {
    using connection = await WireConnection.open(broker);
    const scenario = new Scenario(connection, () => WireConnection.open(broker));
    await ask(scenario);
    for (const [question, response] of scenario.responses)
      responses.set(`${name}/${question}`, response);
  }
  return { responses, versions: await versionsOf(broker) };
}

async function versionsOf(broker: RunningBroker): Promise<Map<string, string>> {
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
