import assert from "node:assert/strict";
import { test } from "node:test";
import { configEntries } from "./config-entries.ts";
import type { StartOptions } from "./start-options.ts";

const file = "log.dirs=/data\nlisteners=PLAINTEXT://:9092\nnum.partitions=2\n";

function entries(options: Partial<StartOptions>, text = file): Promise<string[]> {
  const defaults: StartOptions = {
    dataDir: undefined,
    port: undefined,
    memory: false,
    brokers: undefined,
    voters: undefined,
    kafkaHome: undefined,
    role: undefined,
    allowNoAuthorizer: false,
    restoreFrom: [],
    console: false,
    consolePort: undefined,
    schemaRegistry: false,
    schemaRegistryPort: undefined,
    subjectAcls: false,
    controllers: undefined,
    nodeId: undefined,
    config: "file",
    set: [],
    secure: false,
    secureDir: undefined,
    host: [],
    resetPassword: false,
    insecureListen: false,
    configFromEnv: false,
    metricsPort: undefined,
    metricsHost: undefined,
    retentionTotal: undefined,
    logFormat: "text",
    logLevel: "warn",
    ...options,
  };
  return configEntries(defaults, () => Promise.resolve(text)).then((found) =>
    found.map(({ key, value, source }) => `${key}=${value} (${source})`),
  );
}

test("file entries record their line number, and --set entries come after them", async () => {
  assert.deepEqual(await entries({ set: ["num.partitions=3"] }), [
    "log.dirs=/data (file line 1)",
    "listeners=PLAINTEXT://:9092 (file line 2)",
    "num.partitions=2 (file line 3)",
    "num.partitions=3 (--set)",
  ]);
});

test("--data-dir, --memory and --port replace the corresponding file entries", async () => {
  const left = ["num.partitions=2 (file line 3)"];
  assert.deepEqual(await entries({ dataDir: "here", port: 1 }), left);
  assert.deepEqual(await entries({ memory: true, port: 0 }), left);
});

test("--port keeps advertised.listeners from --set, but drops it from the file", async () => {
  const withAddresses = `${file}advertised.listeners=PLAINTEXT://elsewhere:9092\n`;
  const set = ["advertised.listeners=PLAINTEXT://naru:9092"];
  assert.deepEqual(await entries({ port: 1, set }, withAddresses), [
    "log.dirs=/data (file line 1)",
    "num.partitions=2 (file line 3)",
    "advertised.listeners=PLAINTEXT://naru:9092 (--set)",
  ]);
});

test("all malformed --set arguments are reported together", async () => {
  await assert.rejects(entries({ set: ["a", "=b", "c=d"] }), {
    code: "INVALID_CONFIG",
    message: /found 'a', expected KEY=VALUE[\s\S]*found '=b'/,
  });
});
