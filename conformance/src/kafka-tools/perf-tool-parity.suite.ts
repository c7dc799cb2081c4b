import assert from "node:assert/strict";
import * as fs from "node:fs";
import * as path from "node:path";
import { apacheKafka } from "@naru/harness/prerequisites";
import { BothTools } from "./parity/both-tools.ts";
import { bothTargets, type Suite } from "../runner/suite.ts";

const settings = {
  "group.initial.rebalance.delay.ms": "0",
  "offsets.topic.num.partitions": "1",
  "transaction.state.log.num.partitions": "1",
};

/** Masks each number with its count of decimal places, except the counts of sent records. */
function maskNumbers(stdout: string): string {
  return stdout
    .replace(/^0\t.*$/m, "0\tN")
    .replaceAll(
      /(?<![\d.])\d+(\.\d+)?(?![\d.]| (steady state )?records sent)/g,
      (_, decimals = "") => `N${decimals.length}`,
    );
}

/** Checks that Naru's performance tools have the same output format as Kafka's. */
export const perfToolParity: Suite = {
  name: "perf-tool-parity",
  about: "the producer, consumer and end-to-end performance tools print the same output as Kafka's",
  targets: bothTargets,
  needs: [apacheKafka],
  limitMs: 400_000,
  checkLimitMs: 90_000,
  async run({ target, check, directory }) {
    await using broker = await target.start({ settings });
    using both = new BothTools(broker);
    const payloads = path.join(directory, "payloads.txt");
    fs.writeFileSync(payloads, "one\ntwo\nthree\n");
    const send = "--topic load --num-records 50 --throughput -1 --reporting-interval 900000";
    const cases = {
      "kafka-producer-perf-test": [
        `${send} --record-size 100 --producer-props acks=1 linger.ms=1 --warmup-records 10`,
        `${send} --payload-file ${payloads} --producer-props acks=1`,
        `${send} --payload-monotonic --transaction-duration-ms 100`,
        `${send} --record-size 0`,
        send,
      ],
      "kafka-consumer-perf-test": [
        "--topic load --messages 50 --timeout 40000",
        "--include lo.* --num-records 50 --timeout 40000 --hide-header --date-format yy/MM/dd'T'HH:mmXXX",
        "--topic load --num-records 1 --from-latest --timeout 300 --show-detailed-stats",
        "--topic load",
      ],
    } as const;
    for (const tool of ["kafka-producer-perf-test", "kafka-consumer-perf-test"] as const) {
      for (const line of cases[tool]) {
        await check(`${tool} ${line.replace(directory, ".")}`, () =>
          both.assertSameOutput(tool, line.split(" "), { normalize: maskNumbers }),
        );
      }
    }
    await check("kafka-e2e-latency prints the same report as Kafka's tool", async () => {
      const argsFor = (topic: string) =>
        `--topic ${topic} --num-records 20 --producer-acks all --record-size 10 --num-headers 1`.split(
          " ",
        );
      const expected = await both.runKafka("kafka-e2e-latency", argsFor("ping-1"));
      const actual = await both.runNaru("kafka-e2e-latency", argsFor("ping-2"));
      assert.deepEqual(
        [actual.code, maskNumbers(actual.stdout)],
        [0, maskNumbers(expected.stdout)],
        actual.stderr,
      );
    });
  },
};
