import * as fs from "node:fs";
import * as path from "node:path";
import { output, run } from "@naru/harness/processes";
import { cachedDownload, build, reportCardDirectory } from "../cached-download.ts";
import { type ThirdPartySuite, TEST_LIMIT_MS } from "../third-party-suite.ts";

const version = "0.6.0";
const files = ["client", "consumer", "producer"];

const programs = cachedDownload(`rskafka-${version}`, "cargo", async (cwd) => {
  fs.cpSync(path.join(reportCardDirectory, "rskafka"), cwd, { recursive: true });
  fs.writeFileSync(path.join(cwd, "empty.rs"), "");
  const { packages } = JSON.parse(
    await build("cargo", ["metadata", "--format-version=1"], { cwd }),
  ) as { packages: { name: string; manifest_path: string }[] };
  const crate = path.dirname(packages.find(({ name }) => name === "rskafka")!.manifest_path);
  fs.cpSync(path.join(crate, "tests"), path.join(cwd, "tests"), { recursive: true });
  for (const file of files) {
    const args = ["test", "--no-run", "--message-format=json-render-diagnostics", "--test", file];
    const [, program] = /"executable":"(.+?)"/.exec(await build("cargo", args, { cwd }))!;
    fs.copyFileSync(program!, path.join(cwd, file));
  }
  fs.rmSync(path.join(cwd, "target"), { recursive: true, force: true });
});

export const rskafka: ThirdPartySuite = {
  name: "rskafka",
  title: "rskafka",
  version,
  source: "its crate",
  needs: [programs],
  concurrency: 2,
  arrangement: {
    nodeIds: [0, 1, 2],
    listeners: { PLAINTEXT: {}, SASL_PLAINTEXT: {} },
    users: { PLAIN: { admin: "admin-secret" } },
    settings: { "auto.create.topics.enable": false },
  },
  leftOut: [
    "`produce_consume.rs` tests rskafka against librdkafka and Java, using crates that compile librdkafka and download the Java client.",
    "The TLS and SOCKS5 tests need features that are disabled by default.",
  ],
  async listTests() {
    const tests = [];
    for (const file of files) {
      const listed = await output(path.join(programs.directory, file), ["--list"]);
      for (const [, name] of listed.matchAll(/^(\S+): test$/gm)) tests.push(`${file}:${name}`);
    }
    return tests;
  },
  open(brokers) {
    const env = {
      TEST_INTEGRATION: "1",
      TEST_BROKER_IMPL: "kafka",
      KAFKA_CONNECT: brokers.bootstrap(),
      KAFKA_SASL_CONNECT: `127.0.0.1:${brokers.port("SASL_PLAINTEXT")}`,
    };
    return {
      async run(test) {
        const [file, name] = test.split(":");
        const options = { env, limitMs: TEST_LIMIT_MS };
        const result = await run(path.join(programs.directory, file!), ["--exact", name!], options);
        const hasPassed = result.code === 0 && result.stdout.includes(" 1 passed;");
        const cases = { [test]: hasPassed ? "passed" : "failed" } as const;
        return { cases, output: result.stdout + result.stderr };
      },
    };
  },
};
