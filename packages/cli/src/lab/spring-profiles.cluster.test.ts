import assert from "node:assert/strict";
import * as fs from "node:fs";
import * as os from "node:os";
import * as path from "node:path";
import { test } from "node:test";
import { layeredSettings, readSettings } from "@naru/lab/tools";
import { settingKeys } from "./user-settings.ts";

test("the lab reads a Spring file's imports and the file of its active profile", (t) => {
  const directory = fs.mkdtempSync(path.join(os.tmpdir(), "naru-spring-"));
  t.after(() => fs.rmSync(directory, { recursive: true }));
  fs.writeFileSync(path.join(directory, "application-eu.yml"), "spring.kafka.producer.acks: 1");
  fs.writeFileSync(path.join(directory, "shared.yml"), "spring.kafka.producer.retries: 7");

  const file = {
    name: path.join(directory, "application.yml"),
    text: "spring.config.import: shared.yml\nspring.kafka.producer.acks: all",
    env: { SPRING_PROFILES_ACTIVE: "eu" },
  };
  const { producer } = layeredSettings(readSettings(file, settingKeys).settings);
  assert.deepEqual([producer["acks"], producer["retries"]], ["1", "7"]);
});
