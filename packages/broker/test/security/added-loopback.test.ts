// The clients run on simulated machines that are named after the two loopback addresses.
import assert from "node:assert/strict";
import { test } from "node:test";
import { startBroker, startController, type BrokerOptions } from "@naru/broker";
import { Kafka } from "@naru/client";
import { RawSession } from "@naru/harness/security/raw-session";
import { silentLogger as logger } from "@naru/runtime";
import { simulatedRuntime } from "@naru/runtime/simulated";

const [V4, V6, JAVA_V6] = ["127.0.0.1", "::1", "0:0:0:0:0:0:0:1"];
const bootstrapServers = "server:9092";
const authorizer = {
  "authorizer.class.name": "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
  "allow.everyone.if.no.acl.found": true,
};

function machines() {
  const sim = simulatedRuntime({ seed: 1 });
  const [server, v4, v6] = [sim.node("server"), sim.node(V4), sim.node(V6)];
  const start = (host: string, config: BrokerOptions["config"]) =>
    startBroker({
      runtime: server,
      logger,
      host,
      port: 9092,
      config: { "advertised.listeners": `PLAINTEXT://${bootstrapServers}`, ...config },
    });
  return { sim, server, v4, v6, start };
}

/** Whether a client on ::1 is allowed on the added socket, and on a listener that names ::1. */
const rules = [
  { allow: "*", deny: V4, added: false, named: true },
  { allow: JAVA_V6, deny: V4, added: false, named: true },
  { allow: V4, deny: JAVA_V6, added: false, named: false },
  { allow: "*", deny: V6, added: false, named: true },
  { allow: V4, deny: "10.0.0.1", added: true, named: false },
  { allow: JAVA_V6, deny: "10.0.0.1", added: true, named: true },
  { allow: V6, deny: "10.0.0.1", added: false, named: false },
];

for (const [socket, host] of [
  ["added", "localhost"],
  ["named", V6],
] as const) {
  for (const controller of ["embedded", "remote"]) {
    test(`host ACLs on the ${socket} ::1 socket also hold at the ${controller} controller`, () => {
      const { sim, server, v6, start } = machines();
      return sim.run(async () => {
        const config = { ...authorizer, "node.id": 100, "default.replication.factor": 1 };
        await using remote =
          controller === "remote"
            ? await startController({
                runtime: server,
                logger,
                port: 9093,
                dataDir: "/quorum",
                config,
              })
            : undefined;
        await using _ = await start(host, {
          ...authorizer,
          ...(remote && {
            "process.roles": "broker",
            "controller.quorum.bootstrap.servers": "localhost:9093",
          }),
        });
        await using kafka = new Kafka({ bootstrapServers, runtime: v6, logger });
        const admin = kafka.admin();

        for (const [index, rule] of rules.entries()) {
          const name = `topic-${index}`;
          await admin.createTopic({ name });
          await admin.createAcls(
            (["allow", "deny"] as const).map((permissionType) => ({
              resourceType: "topic",
              resourceName: name,
              patternType: "literal",
              principal: "User:*",
              operation: "all",
              permissionType,
              host: rule[permissionType],
            })),
          );

          const set = { "retention.ms": "1000" };
          const results = await Promise.allSettled([
            admin.describeTopic(name),
            admin.incrementalAlterConfigs([{ type: "topic", name, set }]),
          ]);

          const codes = results.map((each) => ("reason" in each ? each.reason.code : "NONE"));
          const expected = rule[socket] ? "NONE" : "TOPIC_AUTHORIZATION_FAILED";
          assert.deepEqual(codes, [expected, expected], JSON.stringify(rule));
        }
      });
    });
  }
}

async function acceptedCount(sessions: readonly RawSession[]): Promise<number> {
  const responses = await Promise.all(sessions.map((session) => session.probe()));
  return responses.filter((response) => response !== "closed").length;
}

for (const [host, overrides, expected] of [
  ["localhost", "", [2, 0]],
  ["localhost", `${V4}:3`, [3, 0]],
  ["localhost", `${V6}:3`, [3, 2]],
  ["localhost", `${V4}:3,${V6}:1`, [1, 2]],
  ["localhost", `${V4}:1,${V6}:3`, [1, 0]],
  [V6, `${V4}:1`, [2, 1]],
] as const) {
  test(`${host} with the limits "${overrides}" accepts ${expected.join(" + ")} connections`, () => {
    const { sim, v4, v6, start } = machines();
    return sim.run(async () => {
      await using _ = await start(host, {
        "max.connections.per.ip": 2,
        "max.connections.per.ip.overrides": overrides,
      });

      for (const round of ["at first", "after all were closed"]) {
        using opened = new DisposableStack();
        const counts = [];
        for (const { network } of [v6, v4]) {
          const open = async () => opened.use(await RawSession.open(network, bootstrapServers));
          counts.push(await acceptedCount(await Promise.all(Array.from({ length: 4 }, open))));
        }
        assert.deepEqual(counts, expected, round);

        opened.dispose();
        await sim.clock.after(100);
      }
    });
  });
}

test("the connection rate quota of 127.0.0.1 applies on the added socket", () => {
  const { sim, server, v6, start } = machines();
  return sim.run(async () => {
    await using _ = await start("localhost", {});
    await using kafka = new Kafka({ bootstrapServers, runtime: server, logger });
    await kafka
      .admin()
      .alterClientQuotas([{ entity: { ip: V4 }, quotas: { connection_creation_rate: 1 } }]);

    const opening = Array.from({ length: 15 }, () => RawSession.open(v6.network, bootstrapServers));

    assert.equal(await acceptedCount(await Promise.all(opening)), 10);
  });
});
