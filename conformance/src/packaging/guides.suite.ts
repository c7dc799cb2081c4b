import assert from "node:assert/strict";
import * as fs from "node:fs";
import * as path from "node:path";
import { repository } from "@naru/harness/brokers/naru";
import type { Suite } from "../runner/suite.ts";
import { GuideReader } from "./guide-reader.ts";
import { otherGuides, trials, trialsWithoutBroker } from "./guide-trials.ts";
import { createProject, LIMIT_MS } from "./manual-project.ts";
import { nestPackages, ownNestVersion, testRunners } from "./project.ts";

/** The packages that a NestJS application has before it installs `naru`. */
const NEST_APPLICATION = [
  ...nestPackages(ownNestVersion),
  `@nestjs/platform-express@${ownNestVersion}`,
];

/** Copies the first program of each guide, and runs it as the guide's reader would. */
export const guides: Suite = {
  name: "guides",
  about: "the first program of each guide, from the installed package and on an empty broker",
  targets: ["naru"],
  buildsPackages: true,
  needs: [testRunners],
  limitMs: 900_000,
  checkLimitMs: 2 * LIMIT_MS,
  async run({ check }) {
    await check("every guide has a trial, or a reason for having none", () => {
      const pages = fs.readdirSync(path.join(repository, "docs/guides"));
      const names = pages.filter((page) => page.endsWith(".md")).map((page) => page.slice(0, -3));
      const listed = [trials, trialsWithoutBroker, otherGuides].flatMap(Object.keys);
      assert.deepEqual(listed.toSorted(), names.toSorted());
    });

    const project = await createProject("guides", NEST_APPLICATION);
    for (const [guide, trial] of Object.entries({ ...trials, ...trialsWithoutBroker })) {
      await check(`${guide}.md`, async () => {
        await using reader = await GuideReader.create(project, guide);
        if (guide in trials) await reader.startBroker();
        await trial(reader);
      });
    }
  },
};
