import * as path from "node:path";
import type { Suite } from "../runner/suite.ts";
import { ImitatedCluster } from "./imitated-cluster.ts";
import { NEWEST, OLDEST, releases } from "./releases.ts";
import { runScenarios } from "./scenarios.ts";
import { upgradeUnderClients } from "./upgrade.ts";

/** The clusters often wait, but share one event loop. With more, their requests time out. */
const CONCURRENT_CLUSTERS = 2;

/** The releases of the default run. `older-brokers` runs the real 2.8 and 3.9. */
const SAMPLE = [OLDEST, "2.4", "2.7", "3.6", NEWEST];

/** The releases of two brokers in the middle of an upgrade. */
const MIXED = [
  [OLDEST, "2.8"],
  ["3.9", "2.6"],
  ["2.8", "3.9"],
  [NEWEST, "3.3"],
];

/** Two upgrades, and an upgrade that is rolled back. */
const UPGRADE_PATHS = [
  [OLDEST, "2.6", "3.9"],
  ["2.8", "3.9", NEWEST],
  ["2.7", "3.9", "2.7"],
];

/** Runs the scenarios on Naru brokers that are limited to the API versions of each release. */
export const imitatedReleases: Suite = {
  name: "imitated-releases",
  about: `the libraries and the CLI with the API versions of Kafka ${OLDEST} to ${NEWEST}`,
  targets: ["naru"],
  needs: [],
  limitMs: 600_000,
  checkLimitMs: 180_000,
  async run({ check, directory, isLong, note }) {
    if (!isLong) note("--all adds: the remaining releases");

    const upgrades = UPGRADE_PATHS.map(
      (steps) => () =>
        check(`clients keep running from Kafka ${steps.join(" to ")}`, () =>
          upgradeUnderClients(steps, path.join(directory, steps.join("-"))),
        ),
    );

    const uniform = (isLong ? releases : SAMPLE).map((release) => [release, release]);
    const scenarios = [...uniform, ...(isLong ? MIXED : MIXED.slice(0, 2))].map(
      (pair) => () =>
        check(`Kafka ${[...new Set(pair)].join(" and ")}`, async () => {
          await using cluster = await ImitatedCluster.start(pair);
          await runScenarios(cluster.bootstrap, pair);
        }),
    );

    const queue = [...upgrades, ...scenarios].values();
    const work = async (): Promise<void> => {
      for (const runCheck of queue) await runCheck();
    };
    await Promise.all(Array.from({ length: CONCURRENT_CLUSTERS }, work));
  },
};
