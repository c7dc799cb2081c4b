import * as fs from "node:fs";
import * as path from "node:path";
import { kafkaVersion } from "@naru/harness/apache-kafka/installation";
import { run } from "@naru/harness/processes";
import {
  cachedDownload,
  build,
  reportCardDirectory,
  makePython,
  pythonIn,
} from "../cached-download.ts";
import { type ThirdPartySuite, type Outcome, TEST_LIMIT_MS } from "../third-party-suite.ts";

const version = "3.0.13";
const sources = cachedDownload(`kafka-python-${version}`, "python3", async (directory) => {
  const codecs = ["crc32c", "lz4", "python-snappy", "xxhash", "zstandard"];
  const python = await makePython(directory, [
    "pytest",
    "pytest-mock",
    "pytest-timeout",
    ...codecs,
  ]);
  const downloadArgs = ["--no-deps", "--no-binary", "kafka-python", `kafka-python==${version}`];
  await build(python, ["-m", "pip", "download", "-q", ...downloadArgs], { cwd: directory });
  await build("tar", ["xf", `kafka_python-${version}.tar.gz`], { cwd: directory });
});

const TESTS = "test/integration/";
const pytest = ["-m", "pytest", "-p", "running_broker", "-p", "no:cacheprovider"];
const cwd = path.join(sources.directory, `kafka_python-${version}`);
const alice = { alice: "alice-secret" };

export const kafkaPython: ThirdPartySuite = {
  name: "kafka-python",
  title: "kafka-python",
  version,
  source: "its source package",
  needs: [sources],
  arrangement: {
    nodeIds: [0],
    listeners: { PLAINTEXT: {}, SASL_PLAINTEXT: {}, SSL: {} },
    users: { PLAIN: alice, "SCRAM-SHA-256": alice, "SCRAM-SHA-512": alice },
    hasAcls: true,
    settings: { "num.partitions": 4, "group.min.session.timeout.ms": 1_000 },
  },
  leftOut: ["One test is skipped because it targets brokers before 0.10.1."],
  inCi: /consumer|sasl|ssl/,
  // Run whole files, because pytest takes longer to start than most tests take to run.
  listTests: async () =>
    fs.readdirSync(path.join(cwd, TESTS)).filter((name) => name.startsWith("test_")),
  open(brokers) {
    fs.copyFileSync(brokers.keys.fileOf("ca.crt"), brokers.keys.fileOf("ca-cert"));
    const env = {
      PYTHONPATH: path.join(reportCardDirectory, "kafka-python"),
      PYTHONDONTWRITEBYTECODE: "1",
      KAFKA_VERSION: kafkaVersion,
      KAFKA_ROOT: brokers.directory,
      KEYS: brokers.directory,
      PORT_PLAINTEXT: `${brokers.port("PLAINTEXT")}`,
      PORT_SASL_PLAINTEXT: `${brokers.port("SASL_PLAINTEXT")}`,
      PORT_SSL: `${brokers.port("SSL")}`,
    };
    return {
      async run(test) {
        const args = [...pytest, "-v", "--show-capture=no", TESTS + test];
        const options = { cwd, env, limitMs: TEST_LIMIT_MS };
        const { stdout, stderr, code } = await run(pythonIn(sources.directory), args, options);
        const cases = pytestCases(stdout);
        if (code !== 0 && !Object.values(cases).includes("failed")) cases[test] = "failed";
        return { cases, output: stdout + stderr };
      },
    };
  },
};

/** Parses `pytest -v` output. A teardown error follows the test's result line and overrides it. */
function pytestCases(stdout: string): Record<string, Outcome> {
  const lines = stdout.matchAll(/^test\/integration\/(.+?) (PASSED|FAILED|ERROR|SKIPPED)\b/gm);
  return Object.fromEntries(
    [...lines].map(([, name, status]) => [
      name!,
      status === "ERROR" ? "failed" : (status!.toLowerCase() as Outcome),
    ]),
  );
}
