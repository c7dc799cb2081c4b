import assert from "node:assert/strict";
import { test } from "node:test";
import { SettingKeys } from "../goals/setting-keys.ts";
import { readDriver, readWorkload } from "./workload.ts";

const keys = new SettingKeys({ topic: {}, group: {}, broker: {} });

test("maps the sections of a driver file to client settings, and reports unknown fields", () => {
  const text = `driverClass: io.openmessaging.benchmark.driver.kafka.KafkaBenchmarkDriver
replicationFactor: 2
reset: true
commonConfig: |
  bootstrap.servers=b-1:9092
  request.timeout.ms=9000
producerConfig: |
  retry.backoff.ms=7
topicConfig:
`;
  const { changes, bootstrapServers, unknownFields } = readDriver({ name: "d.yaml", text }, keys);
  assert.deepEqual(
    changes.map(({ scope, key, value }) => `${scope} ${key}=${value}`),
    [
      "topic replication.factor=2",
      "producer request.timeout.ms=9000",
      "consumer request.timeout.ms=9000",
      "producer retry.backoff.ms=7",
    ],
  );
  assert.deepEqual([bootstrapServers, unknownFields], ["b-1:9092", ["reset"]]);
});

test("rejects invalid workload and driver files, and names the invalid field", () => {
  const read = (text: string) => () => readWorkload({ name: "w.yaml", text });
  assert.throws(read(""), /w\.yaml: found no fields/);
  assert.throws(read("topics: many"), /topics is "many", expected a number/);
  assert.throws(
    read("topics: 1\nconsumerBacklogSizeGB: 1"),
    /partitionsPerTopic is 0.*producerRate is 0/,
  );
  assert.throws(
    () => readDriver({ name: "d.yaml", text: "driverClass: Pulsar" }, keys),
    /expected KafkaBenchmarkDriver/,
  );
});

test("an error about a driver file does not quote its passwords", () => {
  for (const text of ["commonConfig: a: wonderland", "commonConfig:\n  password: wonderland"]) {
    assert.throws(
      () => readDriver({ name: "d.yaml", text }, keys),
      ({ message }: Error) => /line 1|commonConfig is/.test(message) && !/wonderland/.test(message),
    );
  }
});
