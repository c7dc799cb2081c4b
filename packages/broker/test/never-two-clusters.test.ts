import assert from "node:assert/strict";
import { test } from "node:test";
import { simulatedRuntime } from "@naru/runtime/simulated";
import { startBroker, startController } from "../src/index.ts";
import { handOverQuorum, readIdentity, writeIdentity } from "../src/tools.ts";

const config = { "process.roles": "broker", "controller.quorum.voters": "100@localhost:9093" };

// Naru's controller stands in for Apache Kafka's, which the into-the-quorum suite uses.
test("a data directory starts only as a single node until its metadata moves to a quorum, then only as a broker", async () => {
  const runtime = simulatedRuntime({ seed: 1 });
  const { disk } = runtime;
  const node = { runtime, host: "localhost", port: 9092, dataDir: "/data" };
  await runtime.run(async () => {
    await (await startBroker(node)).close();
    await assert.rejects(startBroker({ ...node, config }), /naru quorum start --from \/data/);

    const directoryId = "AAAAAAAAAAAAAAAAAAABAQ";
    await writeIdentity(runtime, "/quorum", {
      ...readIdentity(runtime, "/data")!,
      nodeId: 100,
      directoryId,
    });
    disk.rename("/data/__cluster_metadata-0", "/quorum/__cluster_metadata-0");
    disk.makeFolder("/data/orders-0");
    await assert.rejects(startBroker(node), /naru start --controllers HOST:PORT --node-id 1/);
    assert.ok(disk.stat("/data/orders-0") !== undefined);

    await handOverQuorum(runtime, "/quorum", {
      voterId: 100,
      voterDirectoryId: directoryId,
      endpoints: [],
    });
    const controller = await startController({
      ...node,
      port: 9093,
      dataDir: "/quorum",
      config: { "node.id": 100 },
    });
    await (await startBroker({ ...node, config })).close();
    await assert.rejects(startBroker(node), /naru start --controllers localhost:9093/);
    const asVoter = { ...node, dataDir: "/other", config: { ...config, "node.id": 100 } };
    await assert.rejects(startBroker(asVoter), /Node 100 is a controller/);

    // The broker has stored its controller's address, so it starts even with a wrong one.
    const gone = { ...config, "controller.quorum.voters": "101@localhost:9193" };
    await (await startBroker({ ...node, config: gone })).close();
    await controller.close();
  });
});
