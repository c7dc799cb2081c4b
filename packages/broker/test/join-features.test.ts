// Tests which finalized features allow a broker to join a cluster. Naru's controller stands in for
// Apache Kafka's.
import assert from "node:assert/strict";
import { test } from "node:test";
import { simulatedRuntime } from "@naru/runtime/simulated";
import { startBroker, startController } from "../src/index.ts";
import { featuresOfNewControllers } from "../src/metadata/feature-levels.ts";
import { checkFeatures } from "../src/server/remote-controller/check-cluster.ts";
import { formatDirectory } from "../src/tools.ts";

test("a broker joins a cluster with streams.version 1 only if naru.allow.streams.version is set", async () => {
  const runtime = simulatedRuntime({ seed: 1 });
  const node = { runtime, host: "localhost", port: 9092, dataDir: "/data" };
  const config = { "process.roles": "broker", "controller.quorum.voters": "100@localhost:9093" };
  await runtime.run(async () => {
    runtime.disk.makeFolder("/quorum");
    await formatDirectory(runtime, {
      path: "/quorum",
      clusterId: "AAAAAAAAAAAAAAAAAAACAg",
      nodeId: 100,
      directoryId: "AAAAAAAAAAAAAAAAAAABAQ",
      voterEndpoint: { name: "CONTROLLER", host: "localhost", port: 9093 },
      features: [...featuresOfNewControllers, { name: "streams.version", level: 1 }],
    });
    const quorum = { port: 9093, dataDir: "/quorum", config: { "node.id": 100 } };
    const controller = await startController({ ...node, ...quorum });
    await assert.rejects(
      startBroker({ ...node, config }),
      /finalized streams\.version=1.*--set naru\.allow\.streams\.version=true/,
    );
    assert.equal(runtime.disk.stat("/data/meta.properties"), undefined);

    const allowed = { ...config, "naru.allow.streams.version": true };
    await (await startBroker({ ...node, config: allowed })).close();
    await controller.close();
  });
});

test("a newer metadata.version is rejected without advice to downgrade it", () => {
  assert.throws(
    () => checkFeatures(new Map([["metadata.version", 99]]), "c:9093"),
    ({ message }: Error) => message.includes("Upgrade Naru") && !message.includes("downgrade"),
  );
});

test("a streams.version above 1 is rejected with the command that lowers it", () => {
  assert.throws(
    () => checkFeatures(new Map([["streams.version", 2]]), "c:9093"),
    /--bootstrap-controller c:9093 downgrade --feature streams\.version=1$/,
  );
});
