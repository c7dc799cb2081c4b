import assert from "node:assert/strict";
import { test } from "node:test";
import { silentLogger } from "@naru/runtime";
import { DataDirectory } from "../src/server/data-directory/data-directory.ts";
import { killAndRestart, withSimulatedBroker } from "./world.ts";

test("the first start on a formatted directory reports no unclean shutdown", () =>
  withSimulatedBroker(async ({ broker, machine, restart }) => {
    await broker.close();
    await machine.disk.removeFolder("/data");
    const options = {
      runtime: machine,
      logger: silentLogger,
      path: "/data",
      nodeId: broker.nodeId,
    };
    (await DataDirectory.open(options)).release();

    const first = await restart();
    assert.doesNotMatch(first.lines.join(), /unclean shutdown/);
    assert.match((await killAndRestart(first)).lines.join(), /unclean shutdown/);
  }));
