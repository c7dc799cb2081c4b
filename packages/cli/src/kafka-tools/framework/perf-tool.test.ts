// Checks the results of the three performance tools in virtual time. The perf-tool-parity
// conformance suite compares their output with that of Kafka's tools.
import assert from "node:assert/strict";
import { test } from "node:test";
import { slow } from "@naru/harness/test-size";
import { CommandRig } from "../../command.fixture.ts";

const THERE = "--bootstrap-server localhost:9092 --topic load";

test(
  "the producer sustains a fractional rate with transactions, and the consumer counts the bytes",
  slow,
  async () => {
    const rig = await CommandRig.start();
    const flags =
      "--num-records 21 --throughput 2.5 --record-size 4096 --transaction-duration-ms 2000 --warmup-records 5";
    const sent = await rig.kafkaTool("kafka-producer-perf-test", `${THERE} ${flags}`);
    assert.match(
      sent.out,
      /^21 records sent, 2\.6\d{5} records\/sec.*\n16 steady state records sent/m,
    );
    const read = await rig.kafkaTool(
      "kafka-consumer-perf-test",
      `${THERE} --num-records 22 --timeout 4000 --command-property isolation.level=read_committed`,
    );
    assert.match(read.out, /^WARNING.*\n[^,]+, [^,]+, 0\.0820, [\d.]+, 21, /m);
    assert.deepEqual([sent.code, read.code], [0, 1]);
  },
);

test("a send error is reported once, and failed records are not counted", async () => {
  const rig = await CommandRig.start();
  const flags =
    "--num-records 9 --throughput -1 --record-size 900 --command-property acks=1 max.request.size=500";
  const { code, out, err } = await rig.kafkaTool("kafka-producer-perf-test", `${THERE} ${flags}`);
  assert.equal(code, 1);
  assert.match(out, /^0 records sent/);
  assert.match(err, /^.*max\.request\.size.*$/);
});

test("kafka-e2e-latency starts at the end of a non-empty topic", async () => {
  const rig = await CommandRig.start();
  await rig.line("produce load", "old\n");
  const { out } = await rig.kafkaTool(
    "kafka-e2e-latency",
    `${THERE} --num-records 5 --producer-acks all --record-size 9`,
  );
  assert.match(out, /^0\t[\d.]+\nAvg latency: [1-9][\d.]+ ms\nPercentiles: 50th = \d+, /);
});
