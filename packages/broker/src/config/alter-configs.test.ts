import assert from "node:assert/strict";
import { describe, test } from "node:test";
import {
  alterBrokerConfigs,
  replaceBrokerConfigs,
  brokerNameError,
  type BrokerConfigScope,
} from "./alter-broker-configs.ts";
import { changeList, type AlterResult, type ConfigChange } from "./alter-configs.ts";
import { alterTopicConfigs, replaceTopicConfigs } from "./alter-topic-configs.ts";
import { emptyLayers } from "./config-layers.ts";

type ChangeTuple = [operation: ConfigChange["operation"], name: string, value: string | null];

function changes(...tuples: readonly ChangeTuple[]): ConfigChange[] {
  return tuples.map(([operation, name, value]) => ({ operation, name, value }));
}

function outcome(result: AlterResult): string {
  if (result.error !== undefined) return `${result.error}: ${result.message}`;
  return result.updates.map(({ name, value }) => `${name}=${value}`).join(" ");
}

const topic = (...tuples: readonly ChangeTuple[]): string =>
  outcome(alterTopicConfigs(new Map([["segment.ms", "5"]]), changes(...tuples)));

const broker = (scope: BrokerConfigScope, ...tuples: readonly ChangeTuple[]): string =>
  outcome(alterBrokerConfigs(emptyLayers, scope, changes(...tuples)));

describe("altering a topic", () => {
  test("writes only values that change", () => {
    assert.equal(topic(["SET", "retention.ms", "6"], ["SET", "segment.ms", "5"]), "retention.ms=6");
    assert.equal(topic(["DELETE", "segment.ms", null]), "segment.ms=null");
    assert.equal(topic(["DELETE", "nonsense", null]), "");
  });

  test("rejects an APPEND that makes the value too long for a metadata record", () => {
    const name = "leader.replication.throttled.replicas";
    const current = new Map([[name, `${"1".repeat(32_761)}:1`]]);
    const appended = (value: string): string =>
      outcome(alterTopicConfigs(current, changes(["APPEND", name, value])));
    assert.match(appended("2:1"), /^leader\..*:1,2:1$/);
    assert.match(appended("22:1"), /^INVALID_CONFIG: .* 32768 bytes long, but the limit is 32767/);
  });

  test("rejects invalid changes with Kafka's error messages", () => {
    assert.equal(
      topic(["APPEND", "retention.ms", "1"]),
      "INVALID_CONFIG: Can't APPEND to key retention.ms because its type is not LIST.",
    );
    assert.equal(
      topic(["SET", "retention.ms", "5"], ["SET", "retention.ms", "6"]),
      "INVALID_REQUEST: Error due to duplicate config keys",
    );
    assert.equal(
      topic(["SET", "retention.ms", null]),
      "INVALID_REQUEST: Null value not supported for : retention.ms",
    );
    assert.equal(
      topic(["SET", "segment.bytes", "1000"]),
      "INVALID_CONFIG: Invalid value 1000 for configuration segment.bytes: Value must be at least 1048576",
    );
  });

  test("validates the request first, then the topic name, then the values", () => {
    const wrong = "Topic name is invalid";
    const named = (...tuples: readonly ChangeTuple[]): string =>
      outcome(alterTopicConfigs(new Map(), changes(...tuples), wrong));
    const refused = `INVALID_TOPIC_EXCEPTION: ${wrong}`;
    assert.equal(named(["SET", "nonsense", "1"]), refused);
    assert.equal(named(["SET", "retention.ms", "6"]), refused);
    assert.match(named(["SET", "retention.ms", null]), /^INVALID_REQUEST: Null value/);
    assert.match(named(["APPEND", "retention.ms", "1"]), /^INVALID_CONFIG: Can't APPEND/);
    const replaced = replaceTopicConfigs(new Map(), [{ name: "nonsense", value: "1" }], wrong);
    assert.equal(outcome(replaced), refused);
  });

  test("appends to the default of a list that is not set", () => {
    assert.equal(topic(["SUBTRACT", "cleanup.policy", "delete"]), "cleanup.policy=");
    assert.equal(topic(["APPEND", "cleanup.policy", "compact"]), "cleanup.policy=delete,compact");
  });

  test("with AlterConfigs removes the keys that the request does not name", () => {
    const current = new Map([["segment.ms", "5"]]);
    const result = replaceTopicConfigs(current, [{ name: "retention.ms", value: "6" }]);
    assert.equal(outcome(result), "retention.ms=6 segment.ms=null");
  });

  test("logs a note for a key that has no effect in Naru", () => {
    const result = alterTopicConfigs(new Map(), changes(["SET", "preallocate", "true"]));
    assert.ok(result.error === undefined);
    assert.match(result.notes[0] ?? "", /^preallocate does not apply here\./);
  });
});

describe("altering a broker", () => {
  test("accepts or rejects each key depending on the scope, with Kafka's error messages", () => {
    const cases: [BrokerConfigScope, ChangeTuple[], string][] = [
      ["broker", [["SET", "message.max.bytes", "5"]], "message.max.bytes=5"],
      [
        "broker",
        [
          ["SET", "node.id", "2"],
          ["SET", "broker.rack", "x"],
        ],
        "INVALID_REQUEST: Cannot update these configs dynamically: [node.id, broker.rack]",
      ],
      [
        "clusterDefault",
        [["SET", "listeners", "PLAINTEXT://:1"]],
        "INVALID_REQUEST: Cannot update these configs at default cluster level, broker id must be specified: [listeners]",
      ],
      [
        "broker",
        [["SET", "ssl.keystore.password", "x"]],
        "INVALID_REQUEST: These security configs can be dynamically updated only per-listener " +
          "using the listener prefix: [ssl.keystore.password]",
      ],
      [
        "broker",
        [["SET", "message.max.bytes", "abc"]],
        "INVALID_REQUEST: Invalid value abc for configuration message.max.bytes: Not a number of type INT",
      ],
      [
        "broker",
        [["APPEND", "message.max.bytes", "5"]],
        "INVALID_CONFIG: Config value append is not allowed for config key: message.max.bytes",
      ],
      [
        "broker",
        [["SET", "log.roll.ms", "0"]],
        "INVALID_REQUEST: log.roll.ms must be greater than or equal to 1",
      ],
      ["broker", [["DELETE", "node.id", null]], ""],
      [
        "clusterDefault",
        [["SET", "replica.alter.log.dirs.io.max.bytes.per.second", "5"]],
        "replica.alter.log.dirs.io.max.bytes.per.second=5",
      ],
    ];
    for (const [scope, tuples, expected] of cases) {
      assert.equal(broker(scope, ...tuples), expected);
    }
  });

  test("rejects updates that are not supported yet", () => {
    for (const [key, value] of [
      ["compression.lz4.level", "3"],
      ["listeners", "PLAINTEXT://:1"],
    ] as const) {
      assert.match(broker("broker", ["SET", key, value]), /^INVALID_CONFIG: .* yet/, key);
    }
  });

  test("accepts the Kerberos relogin timers but rejects keys that enable Kerberos", () => {
    // The admin tests of librdkafka alter the first timer as their example of a per-broker key.
    for (const [key, value] of [
      ["sasl.kerberos.min.time.before.relogin", "58000"],
      ["sasl.kerberos.ticket.renew.jitter", "0.1"],
      ["sasl.kerberos.ticket.renew.window.factor", "0.5"],
    ] as const) {
      assert.equal(broker("broker", ["SET", key, value]), `${key}=${value}`);
    }
    for (const key of ["sasl.kerberos.service.name", "sasl.kerberos.kinit.cmd"]) {
      assert.match(broker("broker", ["SET", key, "kafka"]), /^INVALID_CONFIG/, key);
    }
  });

  test("stores an unknown key and logs a note", () => {
    const result = alterBrokerConfigs(emptyLayers, "broker", changes(["SET", "my.key", "1"]));
    assert.ok(result.error === undefined);
    assert.deepEqual(result.notes, [
      "my.key is not a known broker configuration. It is stored but has no effect.",
    ]);
  });

  test("accepts an unrelated change even if another stored value is already invalid", () => {
    const layers = { ...emptyLayers, clusterDefault: new Map([["log.roll.ms", "0"]]) };
    const set = changes(["SET", "message.max.bytes", "5"]);
    assert.equal(outcome(alterBrokerConfigs(layers, "broker", set)), "message.max.bytes=5");
  });

  test("with AlterConfigs removes the keys that the request does not name", () => {
    const layers = { ...emptyLayers, broker: new Map([["message.max.bytes", "5"]]) };
    assert.equal(outcome(replaceBrokerConfigs(layers, "broker", [])), "message.max.bytes=null");
  });

  test("requires the resource name to be this broker's id or empty", () => {
    assert.equal(brokerNameError("1", 1, "alter"), undefined);
    assert.equal(brokerNameError("", 1, "alter"), undefined);
    const message = (name: string, request: "alter" | "describe"): string | null | undefined =>
      brokerNameError(name, 1, request)?.message;
    assert.equal(message("2", "alter"), "Unexpected broker id, expected 1, but received 2");
    assert.equal(message("a", "describe"), "Broker id must be an integer, but it is: a");
  });
});

test("APPEND adds no value twice, and SUBTRACT ignores values that are not in the list", () => {
  assert.equal(changeList("a,b", "APPEND", "b,c"), "a,b,c");
  assert.equal(changeList("a,b", "SUBTRACT", "b,c"), "a");
  assert.equal(changeList("", "APPEND", "a"), "a");
});
