import assert from "node:assert/strict";
import * as fs from "node:fs";
import * as path from "node:path";
import { output } from "@naru/harness/processes";
import { nodeVersions, nodeVersionsSource, npmProgram } from "./node-versions.ts";
import { packedTarball } from "./project.ts";
import { UserProject } from "./user-project.ts";
import { bothTargets, type Suite } from "../runner/suite.ts";

/** Pairs of a major version of npm and its flags. `--all` runs every pair. */
const installations = [
  [11, ["--omit=optional"]],
  [12, []],
  [11, []],
  [12, ["--omit=optional"]],
] as const;
const PACKAGES_MAX = 4;
const BYTES_MAX = 6_000_000;
const program = fs.readFileSync(path.join(nodeVersionsSource, "client.mjs"), "utf8");

/** Installs the packed client with several npm versions, and runs it. */
export const packedClient: Suite = {
  name: "packed-client",
  about: "the packed client, installed by npm 11 and 12, with and without its optional dependency",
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
    if (!isLong) note("--all adds: every combination of npm and --omit=optional");

    for (const [npmMajor, flags] of isLong ? installations : installations.slice(0, 2)) {
      const title = ["npm", npmMajor, ...flags].join(" ");
      const project = new UserProject(path.join(directory, title.replaceAll(" ", "-")));
      project.write("client.mjs", program);
      await check(`${title} stays within the limits for package count and size`, async () => {
        const npm = ["node", npmProgram(npmMajor)];
        await project.run([...npm, "install", "--no-audit", "--no-fund", ...flags, tarball]);
        const { packageCount, bytes } = project.installedSize();
        note(`${title}: ${packageCount} packages, ${(bytes / 1e6).toFixed(1)} MB`);
        assert.ok(packageCount <= PACKAGES_MAX, `${packageCount} packages`);
        assert.ok(bytes <= BYTES_MAX, `${bytes} bytes`);
      });
      await check(`the package that ${title} installed works`, async () => {
        await project.run(["node", "client.mjs", broker.bootstrap]);
      });
    }
  },
};
