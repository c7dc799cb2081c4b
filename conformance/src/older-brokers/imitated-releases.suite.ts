import * as path from "node:path";
import type { Suite } from "../runner/suite.ts";
import { ImitatedCluster } from "./imitated-cluster.ts";
import { NEWEST, OLDEST, releases } from "./releases.ts";
import { runScenarios } from "./scenarios.ts";
import { upgradeUnderClients } from "./upgrade.ts";

/** A cluster's scenarios spend much of their time in backoffs and long polls. */
const CONCURRENT_CLUSTERS = 3;

/** The releases of two brokers in the middle of an upgrade. */
const MIXED = [
  [OLDEST, "2.8"],
  ["3.9", "2.6"],
  ["2.8", "3.9"],
  [NEWEST, "3.3"],
];

/** Two upgrades, and an upgrade that is rolled back. */
const RESTARTS = [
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
  async run({ check, directory }) {
    const upgrades = RESTARTS.map((steps) =>
      check(`clients keep running from Kafka ${steps.join(" to ")}`, () =>
        upgradeUnderClients(steps, path.join(directory, steps.join("-"))),
      ),
    );

    const clusters = [...releases.map((release) => [release, release]), ...MIXED].values();
    const workers = Array.from({ length: CONCURRENT_CLUSTERS }, async () => {
      for (const pair of clusters) {
        await check(`Kafka ${[...new Set(pair)].join(" and ")}`, async () => {
          await using cluster = await ImitatedCluster.start(pair);
          await runScenarios(cluster.bootstrap, pair);
        });
      }
    });
    await Promise.all([...upgrades, ...workers]);
  },
};
