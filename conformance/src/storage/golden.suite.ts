import assert from "node:assert/strict";
import * as fs from "node:fs";
import * as path from "node:path";
import { WireConnection } from "@naru/harness/wire/connection";
import { contentsOf } from "./directory-contents.ts";
import { expectedFileOf, goldenDirectories, pathOf } from "./golden-directories.ts";
import { bothTargets, type Suite } from "../runner/suite.ts";

/** Keeps Kafka from aborting the open transaction, which would change the contents. */
const keepsTransactions = {
  "transaction.abort.timed.out.transaction.cleanup.interval.ms": "600000",
};

/**
 * Opens the committed data directories of Apache Kafka. `main.ts --make-golden` regenerates them.
 */
export const golden: Suite = {
  name: "golden",
  about: "data directories written by Apache Kafka open with all their records",
  targets: bothTargets,
  needs: [],
  async run({ target, check, directory }) {
    const settings = target.name === "naru" ? {} : keepsTransactions;
    for (const one of goldenDirectories) {
      await check(`${one.name}: ${one.about}`, async () => {
        const data = path.join(directory, one.name);
        fs.cpSync(pathOf(one), data, { recursive: true });
        const expected = fs.readFileSync(expectedFileOf(one), "utf8").trimEnd().split("\n");
        // Start twice, to also verify the directory that the first start leaves behind.
        for (let start = 1; start <= 2; start += 1) {
          await using broker = await target.start({ directory: data, settings });
          using connection = await WireConnection.open(broker);
          assert.deepEqual(await contentsOf(connection), expected, `start ${start}`);
          await broker.stop();
        }
      });
    }
  },
};
