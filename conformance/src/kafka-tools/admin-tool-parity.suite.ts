import assert from "node:assert/strict";
import * as path from "node:path";
import { javaArgs } from "@naru/harness/apache-kafka/installation";
import { KafkaTools } from "@naru/harness/apache-kafka/tools";
import { repository } from "@naru/harness/brokers/naru";
import { apacheKafka } from "@naru/harness/prerequisites";
import { output, run } from "@naru/harness/processes";
import { errorByCode } from "@naru/protocol";
import { javaException } from "../../../packages/cli/src/kafka-tools/framework/java-exception.ts";
import { exceptionsFile } from "../runner/java-programs.ts";
import { bothTargets, type Suite } from "../runner/suite.ts";
import { checkConfigs } from "./parity/configs-tool.ts";

const script = path.join(repository, "bin", "kafka-topics.sh");

/** Named command lines that run in order with Naru's script and with Kafka's tool. */
const cases: readonly (readonly [string, string])[] = [
  ["all topics", "--list"],
  ["a topic", "--describe --topic first"],
  ["all of them", "--describe"],
  ["a topic that is not there", "--describe --topic nowhere"],
  ["partitions taken away", "--alter --topic first --partitions 2"],
  ["the same partitions", "--alter --topic first --partitions 5"],
  ["a name that is taken", "--create --topic first"],
  ["a name that is illegal", "--create --topic a/b"],
  ["a setting out of range", "--create --topic set --config segment.bytes=7"],
  ["a setting that is unknown", "--create --topic set --config no.such.key=7"],
  ["a topic to delete that is not there", "--delete --topic nowhere"],
  ["under-replicated partitions", "--describe --under-replicated-partitions"],
  ["topics with settings of their own", "--describe --topics-with-overrides"],
  ["no action at all", "--topic first"],
];

/** Checks that the admin scripts in `bin` are drop-in replacements for Kafka's. */
export const adminToolParity: Suite = {
  name: "admin-tool-parity",
  about: "kafka-topics.sh and kafka-configs.sh print the same output as Kafka's tools",
  targets: bothTargets,
  needs: [apacheKafka],
  async run({ target, check }) {
    await using broker = await target.start();
    using tools = new KafkaTools();
    const server = ["--bootstrap-server", broker.bootstrap];
    const runNaruTool = (argLine: string): ReturnType<typeof run> =>
      run(script, [...server, ...argLine.split(" ")], { limitMs: 20_000 });
    await check("kafka-topics creates, describes and alters a topic", async () => {
      const created = await runNaruTool(
        "--create --topic first --partitions 3 --config retention.ms=60000",
      );
      assert.deepEqual(
        [created.code, created.stdout],
        [0, "Created topic first.\n"],
        created.stderr,
      );
      const described = await runNaruTool("--describe --topic first");
      assert.match(described.stdout, /PartitionCount: 3/);
      const altered = await runNaruTool("--alter --topic first --partitions 5");
      assert.equal(altered.code, 0, altered.stderr);
    });
    for (const [name, argLine] of cases) {
      await check(`${name}: ${argLine}`, async () => {
        const expected = await tools.run("kafka-topics", [...server, ...argLine.split(" ")]);
        const actual = await runNaruTool(argLine);
        assert.deepEqual(
          { code: actual.code, stdout: actual.stdout },
          { code: expected.code, stdout: expected.stdout },
        );
      });
    }
    await runNaruTool("--create --topic second");
    await checkConfigs(server, { tools, check });
    await check("every error is printed with Kafka's exception class", checkExceptionClasses);
  },
};

async function checkExceptionClasses(): Promise<void> {
  const printed = await output("java", javaArgs([exceptionsFile]), { limitMs: 30_000 });
  for (const line of printed.trim().split("\n")) {
    const [code, className] = line.split(" ");
    assert.equal(javaException(errorByCode(Number(code)), "message"), `${className}: message`);
  }
}
