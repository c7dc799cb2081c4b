import * as path from "node:path";
import { run } from "@naru/harness/processes";
import { schemaRegistryClients } from "../../schema-registry/clients.suite.ts";
import {
  javaScriptClients,
  registryPrograms,
  startRegistryProcess,
} from "../../schema-registry/registry-process.ts";
import {
  TEST_LIMIT_MS,
  type ThirdPartySuite,
  type Outcome,
  type TestRun,
} from "../third-party-suite.ts";
import { runChecks } from "../own-checks.ts";

interface JestReport {
  readonly testResults: { assertionResults: { fullName: string; status: string }[] }[];
}

/** The end-to-end tests in Confluent's JavaScript client, against Naru's schema registry. */
export const confluentSchemaRegistry: ThirdPartySuite = {
  name: "confluent-schemaregistry",
  title: "@confluentinc/schemaregistry",
  version: "1.10.1",
  source: "its npm package, and use Naru's schema registry",
  arrangement: {
    nodeIds: [1],
    listeners: { PLAINTEXT: {} },
    settings: { "group.initial.rebalance.delay.ms": 0 },
  },
  needs: [javaScriptClients.need],
  leftOut: [
    "The native Kafka client of the Avro and JSON tests needs an install script, so KafkaJS replaces it.",
  ],
  reasons: {
    "Should register, retrieve, and delete":
      "The test allows no extra fields in the response to `GET /schemas/ids/{id}`. " +
      "Naru also returns `guid`, `subject` and `version`, which belong to version 8 of the API.",
  },
  inCi: /json/,
  listTests: async () => ["client", "avro", "json"],
  // Apache Kafka has no registry, so a run on it cannot attribute a failure to the test.
  open: (brokers) => ({
    run: async (test) =>
      brokers.kind === "naru"
        ? runSpec(test, { bootstrap: brokers.bootstrap() })
        : { cases: {}, output: "" },
  }),
};

/** The conformance suite for registry clients. Its checks are the cases of one test. */
export const registryClients: ThirdPartySuite = {
  name: schemaRegistryClients.name,
  title: "Schema registry clients",
  version: "",
  source: "Naru's conformance suite",
  arrangement: { nodeIds: [1], listeners: {} },
  needs: schemaRegistryClients.needs,
  leftOut: [],
  listTests: async () => [schemaRegistryClients.name],
  open: (brokers) => ({ run: () => runChecks(schemaRegistryClients, brokers) }),
};

async function runSpec(test: string, { bootstrap }: { bootstrap: string }): Promise<TestRun> {
  await using registry = await startRegistryProcess(bootstrap, { topic: `schemas-${test}` });
  const config = path.join(registryPrograms, "jest.config.cjs");
  const { stdout, stderr } = await run(
    process.execPath,
    [
      "node_modules/jest/bin/jest.js",
      "--config",
      config,
      "--json",
      "--silent",
      "--forceExit",
      `${test}.spec.js`,
    ],
    {
      cwd: javaScriptClients.directory,
      env: { BOOTSTRAP_SERVER: bootstrap, REGISTRY_URL: registry.url },
      limitMs: TEST_LIMIT_MS,
    },
  );
  const results =
    stdout === ""
      ? []
      : (JSON.parse(stdout) as JestReport).testResults.flatMap((file) => file.assertionResults);
  const cases = results.map(({ fullName, status }): [string, Outcome] => [
    fullName,
    status === "passed" ? status : "failed",
  ]);
  return {
    cases: cases.length > 0 ? Object.fromEntries(cases) : { [test]: "failed" },
    output: stderr,
  };
}
