import assert from "node:assert/strict";
import * as fs from "node:fs";
import * as path from "node:path";
import { repository } from "@naru/harness/brokers/naru";
import { run } from "@naru/harness/processes";
import { checkOut } from "../../../../tools/releases/checkout.ts";
import { LAST_RELEASE } from "../../../../tools/releases/release-list.ts";
import { createProject, LIMIT_MS, type Project, readPage } from "../../packaging/manual-project.ts";
import {
  nestPackages,
  ownNestVersion,
  packedProject,
  testRunners,
} from "../../packaging/project.ts";
import type { Suite } from "../../runner/suite.ts";
import { gitHistory } from "../git-history.ts";
import { checkProgram } from "./check-program.ts";
import { documentedImportsOf } from "./documented-imports.ts";
import { examplesOf } from "./examples.ts";
import { expectedBreaks } from "./expected-breaks.ts";
import { guidesOf } from "./guides.ts";

const repositoryModules = path.join(repository, "node_modules");
const compilerOptions = {
  strict: true,
  noEmit: true,
  skipLibCheck: true,
  allowImportingTsExtensions: true,
  experimentalDecorators: true,
  module: "nodenext",
  target: "esnext",
  types: ["node"],
};

/** Checks the promise that a program which follows the last release's documentation still works. */
export const releasedPrograms: Suite = {
  name: "released-programs",
  about: "the last release's examples and guides, compiled and run against the packed packages",
  targets: ["naru"],
  buildsPackages: true,
  needs: [gitHistory, testRunners],
  limitMs: 1_800_000,
  checkLimitMs: 2 * LIMIT_MS,
  async run({ check }) {
    using release = checkOut(LAST_RELEASE);
    const project = await installPackages();
    const programs = [
      ...documentedImportsOf(release.directory, project.cwd),
      ...(await guidesOf(release.directory, project)),
      ...examplesOf(release.directory, project),
    ];
    const compilerErrors = await compile(
      project,
      programs.flatMap(({ files }) => files),
    );
    const changelog = readPage("CHANGELOG.md");

    await check("expected-breaks.ts lists only programs of the last release", () => {
      const names = new Set(programs.map(({ name }) => name));
      assert.deepEqual(new Set(Object.keys(expectedBreaks)).difference(names), new Set());
    });
    for (const program of programs) {
      const step = expectedBreaks[program.name];
      await check(program.name, () => checkProgram(program, { compilerErrors, step, changelog }));
    }
  },
};

/** Installs Naru and NestJS as a user would, and links the programs' other dependencies. */
async function installPackages(): Promise<Project> {
  const { tarballOf } = await packedProject();
  const project = await createProject("released-programs", [
    tarballOf("@naru/client"),
    tarballOf("@naru/kafkajs"),
    ...nestPackages(ownNestVersion),
    `@nestjs/platform-express@${ownNestVersion}`,
  ]);

  const linked = ["[!@]*", "@!(naru)/*", ".bin/tsc"];
  for (const name of fs.globSync(linked, { cwd: repositoryModules })) {
    const link = path.join(project.cwd, "node_modules", name);
    fs.mkdirSync(path.dirname(link), { recursive: true });
    if (!fs.existsSync(link)) fs.symlinkSync(path.join(repositoryModules, name), link);
  }
  return project;
}

/** Returns the errors in the files. Throws for any other failure of the compiler. */
async function compile(project: Project, files: readonly string[]): Promise<string[]> {
  const config = "released.tsconfig.json";
  fs.writeFileSync(path.join(project.cwd, config), JSON.stringify({ compilerOptions, files }));

  const { code, stdout, stderr } = await run("tsc", ["-p", config, "--pretty", "false"], project);
  const errors = stdout.match(/^\S.*(\n .*)*/gm) ?? [];
  assert.equal(code === 0, errors.length === 0, stdout + stderr);
  // The compiler checks no types after a syntax error or an invalid option.
  const fatal = errors.filter(
    (error) => !files.includes(error.split("(")[0]!) || /error TS1\d{3}:/.test(error),
  );
  assert.deepEqual(fatal, []);
  return errors;
}
