import assert from "node:assert/strict";
import * as path from "node:path";
import { output } from "@naru/harness/processes";
import { differences } from "./differences.ts";
import { rollingMigration } from "./rolling-migration.ts";
import type { Observations, Side } from "./program-context.ts";
import { bothTargets, type Suite } from "../../runner/suite.ts";

const program = path.join(import.meta.dirname, "run-programs.ts");
const LIMIT_MS = 300_000;

const settings = {
  "group.initial.rebalance.delay.ms": "0",
  "offsets.topic.num.partitions": "1",
  "transaction.state.log.num.partitions": "1",
  "authorizer.class.name": "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
  "allow.everyone.if.no.acl.found": "true",
};

/** Runs the same programs with `@naru/kafkajs` and KafkaJS, and compares their observations. */
export const fromKafkajs: Suite = {
  name: "from-kafkajs",
  about: "the same programs with KafkaJS and with @naru/kafkajs, and both in one group",
  targets: bothTargets,
  needs: [],
  limitMs: 2 * LIMIT_MS,
  checkLimitMs: LIMIT_MS,
  // KafkaJS has race conditions that appear on a busy machine.
  runsAlone: true,
  async run({ target, check, note }) {
    await using broker = await target.start({ settings });
    await check("six members migrate to Naru and back without skipping a record", async () => {
      const { records, calls } = await rollingMigration(broker.bootstrap);
      note(`${records} records in ${calls} calls of handlers`);
    });
    const [kafkajs, naru] = await Promise.all([
      observationsOf("kafkajs", broker.bootstrap),
      observationsOf("ours", broker.bootstrap),
    ]);
    for (const title of new Set([
      ...Object.keys(naru),
      ...differences.map((each) => each.program),
    ])) {
      await check(title, () => {
        assert.deepEqual(
          withoutKnownDifferences(title, "ours", naru[title]),
          withoutKnownDifferences(title, "kafkajs", kafkajs[title]),
        );
      });
    }
  },
};

/** Returns each program's observations, or its stack trace if it failed. */
async function observationsOf(
  side: Side,
  bootstrap: string,
): Promise<Record<string, Observations | string>> {
  return JSON.parse(
    await output(process.execPath, ["--conditions=@naru/source", program, side, bootstrap], {
      limitMs: LIMIT_MS,
    }),
  );
}

/** Asserts the observations that are listed as known differences, and returns the others. */
function withoutKnownDifferences(
  title: string,
  side: Side,
  observations: Observations | string = "there is no such program",
): Observations {
  if (typeof observations === "string") assert.fail(`${side}: ${observations}`);
  const listed = differences.filter((each) => each.program === title);
  for (const each of listed)
    assert.deepEqual({ [side]: observations[each.observation] }, { [side]: each[side] });
  return Object.fromEntries(
    Object.entries(observations).filter(
      ([name]) => !listed.some(({ observation }) => observation === name),
    ),
  );
}
