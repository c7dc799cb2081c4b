import assert from "node:assert/strict";
import * as fs from "node:fs";
import * as path from "node:path";
import {
  nodeProgram,
  nodeVersions,
  nodeVersionsSource,
  npmProgram,
} from "../packed/node-versions.ts";
import { pack } from "../packed/project.ts";
import { output } from "../runner/processes.ts";
import { bothTargets, type Suite } from "../runner/suite.ts";

/** Each with the Node that runs it. */
const npmVersions = { 10: 20, 11: 22, 12: 24 };
const nodeMajors = [20, 22, 24, 26];
const PACKAGES_MAX = 12;
const BYTES_MAX = 11_000_000;
const INSTALL_LIMIT_MS = 200_000;
const RUN_LIMIT_MS = 60_000;

/** The client as those have it who install it. */
export const packedClient: Suite = {
  name: "packed-client",
  about: "the packed client, installed by npm 10, 11 and 12, on Node 20.19, 22, 24 and 26",
  targets: bothTargets,
  buildsPackages: true,
  needs: [nodeVersions],
  limitMs: 1_800_000,
  checkLimitMs: 600_000,
  async run({ target, check, folder, note }) {
    const tarballs = await pack(path.join(folder, "tarballs"), ["client"]);
    await using broker = await target.start();
    const withoutOptional = ["--omit=optional"];
    for (const [npmMajor, nodeMajor] of Object.entries(npmVersions)) {
      for (const flags of [[], withoutOptional]) {
        const title = ["npm", npmMajor, ...flags].join(" ");
        const project = path.join(folder, title.replaceAll(" ", "-"));
        await check(`${title} installs few and small packages`, async () => {
          await install(
            project,
            [nodeProgram(nodeMajor), npmProgram(Number(npmMajor))],
            [...flags, ...tarballs],
          );
          const { packageCount, bytes } = sizeOf(path.join(project, "node_modules"));
          note(`${title}: ${packageCount} packages, ${(bytes / 1e6).toFixed(1)} MB`);
          assert.ok(packageCount <= PACKAGES_MAX, `${packageCount} packages`);
          assert.ok(bytes <= BYTES_MAX, `${bytes} bytes`);
        });
        for (const major of nodeMajors) {
          await check(`what ${title} installed works on Node ${major}`, async () => {
            const words = ["client.mjs", broker.bootstrap];
            await output(nodeProgram(major), words, { cwd: project, limitMs: RUN_LIMIT_MS });
          });
        }
      }
    }
  },
};

async function install(
  project: string,
  [node, npm]: readonly [string, string],
  words: readonly string[],
): Promise<void> {
  fs.mkdirSync(project, { recursive: true });
  fs.writeFileSync(path.join(project, "package.json"), `{ "private": true }\n`);
  fs.copyFileSync(path.join(nodeVersionsSource, "client.mjs"), path.join(project, "client.mjs"));
  await output(node, [npm, "install", "--no-audit", "--no-fund", ...words], {
    cwd: project,
    limitMs: INSTALL_LIMIT_MS,
  });
}

function sizeOf(modules: string): { packageCount: number; bytes: number } {
  const names = fs.readdirSync(modules, { recursive: true, encoding: "utf8" });
  const files = names.map((name) => fs.lstatSync(path.join(modules, name)));
  return {
    packageCount: names.filter((name) => /^(@[^/]+\/)?[^/@.]+\/package\.json$/.test(name)).length,
    bytes: files.reduce((sum, file) => sum + (file.isFile() ? file.size : 0), 0),
  };
}
