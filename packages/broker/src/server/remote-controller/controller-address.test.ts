import assert from "node:assert/strict";
import { test } from "node:test";
import { silentLogger } from "@naru/runtime";
import { simulatedRuntime } from "@naru/runtime/simulated";
import type { BrokerConfig } from "../../config/broker-config.ts";
import { readKnownControllers } from "../data-directory/known-controllers.ts";
import { ControllerAddress } from "./controller-address.ts";

test("voters learned during a write of the voters file are stored by a later write", async () => {
  const runtime = simulatedRuntime({ seed: 1 });
  runtime.disk.makeFolder("/data");
  const config = {
    controllerQuorumBootstrapServers: [],
    controllerQuorumVoters: [],
    controllerListenerNames: [],
  } as unknown as BrokerConfig;
  const address = new ControllerAddress({ runtime, logger: silentLogger, config, path: "/data" });
  const learn = (host: string) =>
    address.updateVoters([[{ name: "CONTROLLER", host, port: 9093 }]]);
  await runtime.run(async () => {
    await learn("old");
    await Promise.all([address.persistVoters(), learn("new")]);
  });
  assert.deepEqual(readKnownControllers(runtime.disk, "/data"), ["new:9093"]);
});
