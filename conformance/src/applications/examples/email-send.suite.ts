import assert from "node:assert/strict";
import * as path from "node:path";
import { repository } from "@naru/harness/brokers/naru";
import { outputWithoutWarnings } from "@naru/harness/warnings";
import { bothTargets, type Suite } from "../../runner/suite.ts";

const example = path.join(repository, "examples", "email-send");
const LIMIT_MS = 90_000;

/** Runs the email-send example and checks its output. */
export const emailSend: Suite = {
  name: "email-send",
  about: "examples/email-send: 300 emails, some of which fail twice and some always",
  targets: bothTargets,
  needs: [],
  checkLimitMs: LIMIT_MS,
  async run({ target, check }) {
    await check("each email is sent, or dead-lettered after its fifth attempt", async () => {
      // With the Naru target, the example starts its own broker.
      await using broker = target.name === "naru" ? undefined : await target.start();
      const options = broker === undefined ? [] : ["--", "--bootstrap-server", broker.bootstrap];
      const args = ["start", "--silent", ...options];
      const stdout = await outputWithoutWarnings("npm", args, { cwd: example, limitMs: LIMIT_MS });
      const counts = stdout.match(/^ +\d+ (?:sent|dead).*$/gm)?.map((line) => line.trim());
      assert.deepEqual(counts?.toSorted(), [
        "264 sent at try 1",
        "30 sent at try 3",
        "6 dead: there is no gone.example",
      ]);
      assert.match(stdout, /^0 requests exceeded the rate limit/m);
      assert.match(stdout, /^ *1[5-7]\.\d s +└─▶ email\.send\.dlt/m);
    });
  },
};
