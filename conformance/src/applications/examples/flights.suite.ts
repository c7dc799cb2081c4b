import assert from "node:assert/strict";
import * as path from "node:path";
import { repository } from "@naru/harness/brokers/naru";
import { outputWithoutWarnings } from "@naru/harness/warnings";
import { bothTargets, type Suite } from "../../runner/suite.ts";

const example = path.join(repository, "examples", "flights", "src", "main.ts");
const LIMIT_MS = 120_000;

/** Runs the flights example, which uses real data, and checks its record counts. */
export const flights: Suite = {
  name: "flights",
  about: "examples/flights: 200,000 real records, counted against the file they come from",
  targets: bothTargets,
  needs: [],
  checkLimitMs: LIMIT_MS,
  async run({ target, check, note }) {
    await check("the record counts of both topics match the file", async () => {
      const args = ["--conditions=@naru/source", example];
      // With the Naru target, the example starts its own broker.
      await using broker = target.name === "naru" ? undefined : await target.start();
      if (broker !== undefined) args.push("--bootstrap-server", broker.bootstrap);
      const stdout = await outputWithoutWarnings(process.execPath, args, { limitMs: LIMIT_MS });
      assert.match(stdout, /Both topics hold the 200,000 flights of the file/);
      for (const [line] of stdout.matchAll(/^(counting|producing|reading).*$/gm)) note(line);
    });
  },
};
