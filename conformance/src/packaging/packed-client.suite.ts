import assert from "node:assert/strict";
import * as fs from "node:fs";
import * as path from "node:path";
import { output } from "@naru/harness/processes";
import { nodeProgram, nodeVersions, nodeVersionsSource, npmProgram } from "./node-versions.ts";
import { packedTarball } from "./project.ts";
import { UserProject } from "./user-project.ts";
import { bothTargets, type Suite } from "../runner/suite.ts";

/** Maps each major version of npm to the Node version that runs it. */
const npmVersions = { 10: 20, 11: 22, 12: 24 };
const nodeMajors = [20, 22, 24, 26];
const PACKAGES_MAX = 4;
const BYTES_MAX = 6_000_000;
const program = fs.readFileSync(path.join(nodeVersionsSource, "client.mjs"), "utf8");

/** Installs the packed client with several npm versions, and runs it on several Node versions. */
export const packedClient: Suite = {
  name: "packed-client",
  about: "the packed client, installed by npm 10, 11 and 12, on Node 20.19, 22, 24 and 26",
  targets: bothTargets,
  buildsPackages: true,
  needs: [nodeVersions],
  limitMs: 1_800_000,
  checkLimitMs: 600_000,
  async run({ target, check, directory, isLong, note }) {
    const tarball = await packedTarball("@naru/client");
    await check("the client is a single tarball", async () => {
      const manifest = JSON.parse(await output("tar", ["-xzOf", tarball, "package/package.json"]));
      assert.doesNotMatch(Object.keys(manifest.dependencies ?? {}).join(), /@naru/);
    });
    await using broker = await target.start();
    if (!isLong) note("--all adds: every combination of npm, --omit=optional and Node");

    for (const [npmMajor, nodeMajor] of Object.entries(npmVersions)) {
      const runsVariants = isLong || nodeMajor === nodeMajors[0];
      for (const flags of runsVariants ? [[], ["--omit=optional"]] : [[]]) {
        const title = ["npm", npmMajor, ...flags].join(" ");
        const project = new UserProject(
          path.join(directory, title.replaceAll(" ", "-")),
          nodeMajor,
        );
        project.write("client.mjs", program);
        await check(`${title} stays within the limits for package count and size`, async () => {
          const npm = ["node", npmProgram(Number(npmMajor))];
          await project.run([...npm, "install", "--no-audit", "--no-fund", ...flags, tarball]);
          const { packageCount, bytes } = project.installedSize();
          note(`${title}: ${packageCount} packages, ${(bytes / 1e6).toFixed(1)} MB`);
          assert.ok(packageCount <= PACKAGES_MAX, `${packageCount} packages`);
          assert.ok(bytes <= BYTES_MAX, `${bytes} bytes`);
        });
        for (const major of runsVariants ? nodeMajors : [nodeMajor]) {
          await check(`the package that ${title} installed works on Node ${major}`, async () => {
            await project.run([nodeProgram(major), "client.mjs", broker.bootstrap]);
          });
        }
      }
    }
  },
};
