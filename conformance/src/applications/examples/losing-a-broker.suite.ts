import assert from "node:assert/strict";
import * as path from "node:path";
import { repository } from "@naru/harness/brokers/naru";
import { outputWithoutWarnings, UNCODED_WARNINGS } from "@naru/harness/warnings";
import type { Suite } from "../../runner/suite.ts";

const example = path.join(repository, "examples", "losing-a-broker", "src", "main.ts");
const LIMIT_MS = 60_000;

/** Runs the losing-a-broker example and checks that only `acks=1` loses acknowledged records. */
export const losingABroker: Suite = {
  name: "losing-a-broker",
  about: "examples/losing-a-broker: durable settings lose nothing, available ones do",
  targets: ["naru"],
  needs: [],
  checkLimitMs: LIMIT_MS,
  async run({ check, note }) {
    await check("20,000 flights are acknowledged, and only acks=1 loses some", async () => {
      const args = ["--conditions=@naru/source", example];
      const stdout = await outputWithoutWarnings(process.execPath, args, {
        limitMs: LIMIT_MS,
        expected: UNCODED_WARNINGS,
      });
      assert.match(stdout, /^acknowledged +20,000 +20,000$/m);
      assert.match(stdout, /^acknowledged, and lost +0 +[1-9][\d,]*$/m);
      note(stdout.trimEnd().split("\n").at(-1) ?? "");
    });
  },
};
