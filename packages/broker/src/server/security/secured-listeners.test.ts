import assert from "node:assert/strict";
import { test } from "node:test";
import { silentLogger } from "@naru/runtime";
import { simulatedRuntime } from "@naru/runtime/simulated";
import { readBrokerOptions } from "../broker-options.ts";
import { NodeSecurity } from "./node-security.ts";

const LOGIN = 'required username="a" password="b" user_a="b";';
const MODULES = "org.apache.kafka.common.security";
const SCRAM_LOGIN = `${MODULES}.scram.ScramLoginModule ${LOGIN}`;

function secure(overrides: Record<string, string>): NodeSecurity {
  const config = {
    listeners: "PLAINTEXT://localhost:9092,CONTROLLER://localhost:9093",
    "controller.quorum.voters": "1@localhost:9093,2@localhost:9193,3@localhost:9293",
    "listener.security.protocol.map": "PLAINTEXT:PLAINTEXT,CONTROLLER:SASL_PLAINTEXT",
    "sasl.enabled.mechanisms": "PLAIN,SCRAM-SHA-512",
    "sasl.mechanism.controller.protocol": "SCRAM-SHA-512",
    "listener.name.controller.plain.sasl.jaas.config": `${MODULES}.plain.PlainLoginModule ${LOGIN}`,
    "listener.name.controller.scram-sha-512.sasl.jaas.config": SCRAM_LOGIN,
    ...overrides,
  };
  const settings = readBrokerOptions({ dataDir: "/data", config });
  return new NodeSecurity({
    runtime: simulatedRuntime({ seed: 1 }),
    logger: silentLogger,
    settings,
  });
}

test("SCRAM between the controllers of combined nodes is rejected", () => {
  assert.throws(() => secure({}), /controllers cannot authenticate to each other with SCRAM/);
});

for (const [name, overrides] of Object.entries<Record<string, string>>({
  "on a single node": { "controller.quorum.voters": "1@localhost:9093" },
  "from a broker": { "process.roles": "broker", listeners: "PLAINTEXT://localhost:9092" },
  "as a second mechanism": { "sasl.mechanism.controller.protocol": "PLAIN" },
  "if unused": { "listener.security.protocol.map": "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT" },
})) {
  test(`SCRAM on the controller listener is accepted ${name}`, () => {
    assert.doesNotThrow(() => secure(overrides));
  });
}
