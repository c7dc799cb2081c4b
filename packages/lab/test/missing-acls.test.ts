import assert from "node:assert/strict";
import { test } from "node:test";
import { startBroker } from "@naru/broker";
import { slow } from "@naru/harness/test-size";
import { GB, layeredSettings, LocalAgent, SpeedBench } from "@naru/lab/tools";
import { simulatedRuntime } from "@naru/runtime/simulated";

const LOGIN = "org.apache.kafka.common.security.plain.PlainLoginModule";
const properties = `security.protocol=SASL_PLAINTEXT
sasl.mechanism=PLAIN
sasl.jaas.config=${LOGIN} required username="ann" password="secret";`;

/** Runs the lab's initial check as a user who is allowed all but `denied` on naru-lab-*. */
async function checkWithout(
  ...denied: { deny: ["CREATE" | "WRITE" | "READ" | "DELETE"]; topic?: "*"; group?: "*" }[]
) {
  const runtime = simulatedRuntime({ seed: 1 });
  const allowed = { allow: ["ALL"], topic: "naru-lab-*", group: "naru-lab-*" } as const;
  const security = {
    users: { ann: "secret" },
    acls: [allowed, ...denied].map((acl) => ({ ...acl, user: "ann" })),
  };
  const config = { "offsets.topic.num.partitions": 1 };
  const { bootstrapServers } = await runtime.run(
    startBroker({ runtime, host: "localhost", port: 9092, security, config }),
  );
  const agent = () => new LocalAgent({ runtime, nowMs: () => runtime.clock.nowMs() });
  const bench = new SpeedBench({
    cluster: { access: { bootstrapServers, properties }, runtime },
    agents: { producing: [agent()], consuming: [agent()] },
    payloads: [Uint8Array.of(1)],
    bytesMax: GB,
    signal: new AbortController().signal,
  });
  await runtime.run(
    bench.check(layeredSettings([{ scope: "topic", key: "replication.factor", value: 1 }])),
  );
}

test(
  "ACLs on naru-lab-* are sufficient, and the initial check detects each missing ACL",
  slow,
  async () => {
    await checkWithout();
    for (const operation of ["CREATE", "WRITE", "READ"] as const) {
      await assert.rejects(checkWithout({ deny: [operation], topic: "*" }), {
        code: "TOPIC_AUTHORIZATION_FAILED",
      });
    }
    await assert.rejects(checkWithout({ deny: ["READ"], group: "*" }), {
      code: "GROUP_AUTHORIZATION_FAILED",
    });
    await assert.rejects(
      checkWithout({ deny: ["DELETE"], topic: "*" }),
      /naru topic delete naru-lab-/,
    );
  },
);
