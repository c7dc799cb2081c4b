// The release's own trials run its guides, because the current trials follow the current guides.
import assert from "node:assert/strict";
import * as fs from "node:fs";
import * as path from "node:path";
import { output } from "@naru/harness/processes";
import type * as DocumentedTests from "../../packaging/documented-tests.ts";
import type * as Reader from "../../packaging/guide-reader.ts";
import type * as Trials from "../../packaging/guide-trials.ts";
import { type Project, startBroker } from "../../packaging/manual-project.ts";
import { checkReadmePrograms, runQuickStart } from "../../packaging/readme-programs.ts";
import { vitest, withLongWaits } from "../../packaging/test-runner.ts";
import type { ReleasedProgram } from "./check-program.ts";

/** Writes the first program of each of a release's guides into the project. */
export async function guidesOf(release: string, project: Project): Promise<ReleasedProgram[]> {
  const runs = await trialsOf(release, project);
  const pages = [
    "README.md",
    "docs/start/quick-start.md",
    ...fs.globSync("docs/guides/*.md", { cwd: release }).toSorted(),
  ];

  return pages.flatMap((name) => {
    const page = fs.readFileSync(path.join(release, name), "utf8");
    const program = /^```ts\n(.*?)^```$/ms.exec(page)?.[1];
    const file = `first-${path.basename(name, ".md")}.mts`;
    if (program !== undefined) fs.writeFileSync(path.join(project.cwd, file), program);

    const run = runs.get(path.basename(name, ".md"));
    if (program === undefined && run === undefined) return [];
    return { name, files: program === undefined ? [] : [file], ...(run && { run }) };
  });
}

/** Returns the function that runs each guide. */
async function trialsOf(
  release: string,
  project: Project,
): Promise<Map<string, () => Promise<void>>> {
  const load = <Exports>(file: string): Promise<Exports> =>
    import(path.join(release, "conformance/src/packaging", file));
  const { GuideReader } = await load<typeof Reader>("guide-reader.ts");
  const { trials, trialsWithoutBroker } = await load<typeof Trials>("guide-trials.ts");
  const tests = await load<typeof DocumentedTests>("documented-tests.ts");

  const runs = new Map<string, () => Promise<void>>();
  for (const [guide, trial] of Object.entries({ ...trials, ...trialsWithoutBroker })) {
    runs.set(guide, async () => {
      await using reader = await GuideReader.create(project, guide);
      // The release's reader keeps the test broker's default timeout.
      const save = reader.save.bind(reader);
      reader.save = (file, text) => save(file, withLongWaits(text));
      if (guide in trials) await reader.startBroker();
      await trial(reader);
    });
  }

  const read = (page: string): string => fs.readFileSync(path.join(release, page), "utf8");
  runs.set("README", async () => {
    await using _broker = await startBroker(project);
    await checkReadmePrograms(project, async (_name, body) => await body(), read("README.md"));
  });
  runs.set("quick-start", async () => {
    await using _broker = await startBroker(project);
    await runQuickStart(project, read("docs/start/quick-start.md"));
  });
  runs.set("from-testcontainers", () => runVitest(project, "migrated", tests.writeMigratedProject));
  runs.set("testing", () =>
    runVitest(project, "testing", (directory) => {
      tests.writeServices(directory);
      const test = withLongWaits(tests.billingTestAsWritten());
      fs.writeFileSync(path.join(directory, "billing.test.mjs"), test);
    }),
  );
  return runs;
}

async function runVitest(
  project: Project,
  name: string,
  writeFiles: (directory: string) => void,
): Promise<void> {
  const cwd = path.join(project.cwd, name);
  fs.mkdirSync(cwd);
  writeFiles(cwd);

  const args = vitest.args(vitest.suffix);
  assert.match(await output(process.execPath, args, { ...project, cwd }), /\d passed/);
}
