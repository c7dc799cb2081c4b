// The lab's review is tested here because it needs the broker's configuration tables.
import assert from "node:assert/strict";
import { test } from "node:test";
import { readConfiguration, readSettings, reviewSettings } from "@naru/lab/tools";
import { settingKeys } from "./user-settings.ts";

const fileOf = (argLine: string) => ({ name: "a.properties", text: argLine.replaceAll(" ", "\n") });
const review = (argLine: string) => reviewSettings(readConfiguration(fileOf(argLine), settingKeys));

const BROKER = "node.id=1 default.replication.factor=3 min.insync.replicas=2";
const STREAMS = "application.id=a num.standby.replicas=1";
const SPRING = "spring.kafka.producer";
const IN_FLIGHT = "max.in.flight.requests.per.connection";

/** A file, followed by a phrase from each of its risks. */
const risks = [
  ["node.id=1", "lose records", "unavailable", "one broker only"],
  [BROKER],
  [`${BROKER} acks=0 replication.factor=1`],
  [`${BROKER} min.insync.replicas=3`, "acks=all fail", "offset commits fail"],
  [`${BROKER} transaction.state.log.replication.factor=2`, "transactions fail"],
  [`${BROKER} unclean.leader.election.enable=TRUE`, "out-of-sync"],
  [`${BROKER} controller.quorum.voters=1@a:1,2@b:1`, "stopped controller"],
  [`${BROKER} controller.quorum.voters=1@a:1,2@b:1,3@c:1 log.dirs=/data/tmp/a`],
  [`${BROKER} log.dirs=/tmp/a log.flush.interval.messages=1`, "temporary", "sync"],
  [`${BROKER} default.replication.factor={{replicas}}`],
  ["node.id=1 default.replication.factor=3 min.insync.replicas="],
  ["process.roles=broker"],
  ["process.roles=controller offsets.topic.replication.factor=1"],
  ["min.insync.replicas=3"],
  ["acks=-1 retries=10"],
  ["acks=0", "without an error"],
  ["acks=1", "leader fails", "duplicate", "reorder"],
  ["retries=0", "no retries left"],
  ["acks=1 enable.idempotence=${env:A}", "leader fails"],
  [`enable.idempotence=false ${IN_FLIGHT}=1`, "duplicate", "not pipelined"],
  [`acks=1 ${IN_FLIGHT}=6`, "fails to start", "leader fails"],
  ["acks=1 transactional.id=a", "fails to start", "leader fails"],
  ["delivery.timeout.ms=30004", "fails to start"],
  ["delivery.timeout.ms=30005"],
  ["batch.size=16 linger.ms=100", "in bytes", "can wait"],
  ["group.protocol=consumer"],
  ["group.protocol=consumer heartbeat.interval.ms=3000", "fails to start"],
  ["session.timeout.ms=3000", "fails to start"],
  ["session.timeout.ms=90000 fetch.min.bytes=9000", "over a minute", "hold a record"],
  ["enable.auto.commit=true auto.offset.reset=latest", "next poll", "existing records"],
  ["sasl.mechanisms=PLAIN", "duplicate", "reorder", "committed but not"],
  ["queue.buffering.max.ms=0.5 enable.idempotence=true enable.auto.offset.store=false"],
  ["request.required.acks=0 enable.auto.commit=false", "without an error"],
  ["producer.type=async request.required.acks=1"],
  ["key.converter=a acks=0 session.timeout.ms=90000", "duplicate"],
  ["key.converter=a exactly.once.source.support=enabled"],
  ["clusters=a offset.storage.replication.factor=1", "lose source", "unavailable", "duplicate"],
  ["connector.class=a producer.override.acks=1", "leader fails"],
  ["application.id=a", "state stores"],
  ["application.id=a value.serializer=b"],
  [`${STREAMS} producer.acks=all acks=0 enable.auto.commit=true replication.factor=-1`],
  [`${STREAMS} processing.guarantee=exactly_once`, "Streams 4 fails"],
  [`${SPRING}.acks=1 ${SPRING}.transaction-id-prefix=a`, "fails to start", "leader fails"],
  [`${SPRING}.acks=1 ${SPRING}.retries=\${UNSET}`, "leader fails"],
  ["spring.kafka.consumer.properties.acks=0"],
  ["spring.kafka.streams.replication-factor=1", "lose records", "unavailable"],
] as const;

for (const [argLine, ...expected] of risks) {
  test(`the risks of ${argLine} are: ${expected.join(", ") || "none"}`, () => {
    const found = review(argLine).risks.map(
      ({ effect }) => expected.find((phrase) => effect.includes(phrase)) ?? effect,
    );
    assert.deepEqual(found, expected);
  });
}

test("a file is not tuned for a goal that is at risk", () => {
  assert.deepEqual(review(BROKER).tunedFor, ["durability"]);
  assert.deepEqual(review("node.id=1 min.insync.replicas=2").tunedFor, []);
});

test("trade-offs are relative to the defaults of the configured program", () => {
  for (const [argLine, serves, costs] of [
    ["linger.ms=20", "throughput", "latency"],
    ["application.id=a linger.ms=20", "latency", "throughput"],
    ["application.id=a replication.factor=1", "", ""],
    ["node.id=1 num.recovery.threads.per.data.dir=1", "", "availability"],
    ["zookeeper.connect=a num.recovery.threads.per.data.dir=1", "", ""],
    ["node.id=1 compression.type=zstd", "", ""],
    ["heartbeat.interval.ms=1000", "", ""],
  ] as const) {
    const [setting] = review(argLine).settings;
    assert.deepEqual([setting!.serves.join(), setting!.costs.join()], [serves, costs], argLine);
  }
});

test("every skipped Kafka key of a Spring file is reported, also for a baseline", () => {
  const skipped = [
    "app.kafka.acks",
    "spring.cloud.stream.kafka.binder.required-acks",
    "spring.kafka.admin.properties.retries",
    "spring.kafka.listener.concurrency",
    "spring.kafka.producer.linger-ms",
  ];
  const settingArgs = [...skipped, `${SPRING}.acks`, "server.port"]
    .map((key) => `${key}=1`)
    .join(" ");

  assert.deepEqual(review(settingArgs).skippedKeys.toSorted(), skipped);
  assert.deepEqual(readSettings(fileOf(settingArgs), settingKeys).unusedKeys.toSorted(), skipped);
  assert.match(review(settingArgs).notes[0]!, /does not pass spring.kafka.producer.linger-ms/);
});

test("an import that cannot be read is reported, and the rest is reviewed", () => {
  const found = review(`spring.config.import=vault:a ${SPRING}.acks=0`);
  assert.match(found.notes[0]!, /import was skipped/);
  assert.equal(found.risks[0]?.evidence, "acks=0");
});
