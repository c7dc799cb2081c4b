import assert from "node:assert/strict";
import { test } from "node:test";
import { log4jConfig } from "./log4j-config.ts";

test("the text logs take a hundredth of the volume, between 1 and 80 MiB", () => {
  const totalsMib = [2 ** 20, 1_000 * 2 ** 20, 2 ** 40, undefined].map((volumeBytes) => {
    const config = log4jConfig("node.log", volumeBytes);
    const fileCount = Number(config["appender.file.strategy.max"]) + 1;
    return (fileCount * Number.parseInt(config["appender.file.policy.size"]!)) / 1_024;
  });

  assert.deepEqual(totalsMib, [1, 10, 80, 80]);
});
