import assert from "node:assert/strict";
import { freePort, freePorts } from "@naru/harness/ports";
import { output } from "@naru/harness/processes";
import type { Suite } from "../runner/suite.ts";
import {
  createProject,
  interrupt,
  LIMIT_MS,
  type Project,
  readPage,
  runToEnd,
  start,
  startBroker,
  waitForOutput,
} from "./manual-project.ts";
import { testRunners } from "./project.ts";
import { checkReadmePrograms, runQuickStart } from "./readme-programs.ts";

/** `naru start --brokers 3` listens on four of five consecutive ports. */
const CLUSTER_PORT_COUNT = 5;

interface Task {
  readonly prints: RegExp;
  /** Whether the command runs until Ctrl-C. */
  readonly isEndless?: true;
}

/** The expected result of each command in the README's task table, by its first words. */
const tasks: Readonly<Record<string, Task>> = {
  "naru topic create": { prints: /Created.*demo/ },
  "seq 9 | naru produce": { prints: /\[1 4 7\].*\[2 5 8\].*\[3 6 9\]/s },
  "naru lag": { prints: /^shipping +0 .* ok /m },
  "naru monitor": { prints: /http:\/\/localhost:\d+/, isEndless: true },
  "naru backup": { prints: /^Backed up \d+ files/ },
  "naru lab profile": { prints: /linger\.ms/ },
  "naru lab size": { prints: /partitions/i },
  "naru start --brokers": { prints: /(localhost:\d+,){2}localhost:\d+/, isEndless: true },
  "naru consume": { prints: /^piano\nlamp\ndesk\n$/, isEndless: true },
};

/** Follows the README from top to bottom in a project that has installed the packed package. */
export const readme: Suite = {
  name: "readme",
  about: "the programs and task rows of the README, in order, and the quick start's program",
  targets: ["naru"],
  buildsPackages: true,
  needs: [testRunners],
  limitMs: 900_000,
  checkLimitMs: LIMIT_MS,
  async run({ check }) {
    const page = readPage("README.md");
    const project = await createProject("readme");
    await using _broker = await startBroker(project, /^npx (naru dev .*?) +#/m.exec(page)![1]);

    await checkReadmePrograms(project, check);

    const spans = taskSpans(page);
    const commands = spans.filter((span) => /(^|\| )naru /.test(span));
    await check("every task command has one expected result", () =>
      assert.deepEqual(commands.map(taskNameOf), Object.keys(tasks)),
    );
    for (const command of commands) await check(command, () => runTask(project, command));
    await check("the entry points in the task table load", async () => {
      const imports = spans.filter((span) => span.startsWith("naru/") && span !== "naru/nestjs");
      assert.ok(imports.length > 0);
      // naru/nestjs needs NestJS, so the nestjs suite loads it.
      const program = imports.map((name) => `import "${name}";`).join("");
      await output(process.execPath, ["--input-type=module", "--eval", program], project);
    });

    await check("hello.mts prints the output that the quick start shows", () =>
      runQuickStart(project, readPage("docs/start/quick-start.md")),
    );
  },
};

/** Returns the code spans in the column "Start with" of the task table, in order. */
function taskSpans(page: string): string[] {
  const rows = /^\| Task \| Start with .*\n((?:\|.*\n)+)/m.exec(page)![1]!.split("\n");
  return rows
    .flatMap((row) => row.split(" | ")[1]?.match(/`.*?`/g) ?? [])
    .map((span) => span.slice(1, -1).replaceAll("\\|", "|"));
}

function taskNameOf(command: string): string {
  return Object.keys(tasks).find((name) => command.startsWith(name)) ?? command;
}

async function runTask(project: Project, written: string): Promise<void> {
  const { prints, isEndless } = tasks[taskNameOf(written)]!;
  const command = written
    .replace(/(?<=--listen localhost:)\d+/, String(await freePort()))
    .replace(/(?<=--port )\d+/, String(await freePorts(CLUSTER_PORT_COUNT)));
  if (isEndless === undefined)
    return assert.match(await runToEnd(project, `${command} 2>&1`), prints);

  const running = start(project, command);
  await waitForOutput(running, (text) => prints.test(text));
  assert.equal((await interrupt(running)).code, 0, running.output);
}
