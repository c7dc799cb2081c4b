import assert from "node:assert/strict";
import * as fs from "node:fs";
import * as path from "node:path";
import { run } from "@naru/harness/processes";
import type { Suite } from "../runner/suite.ts";
import { expectations, type Expectation } from "./experiment-expectations.ts";
import {
  createProject,
  DEFAULT_ADDRESS,
  LIMIT_MS,
  type Project,
  readPage,
  startBroker,
} from "./manual-project.ts";

const QUESTION_COUNT = 13;

/** A command on the page, and the output below it. */
interface Step {
  readonly command: string;
  readonly shown: string;
  /** The program that the command runs. */
  readonly program?: { readonly file: string; readonly text: string };
}

/** Follows "Kafka by experiment" from top to bottom, and compares every output with the page. */
export const kafkaByExperiment: Suite = {
  name: "kafka-by-experiment",
  about: "every command and program of 'Kafka by experiment', in order, with its output",
  targets: ["naru"],
  buildsPackages: true,
  needs: [],
  limitMs: 900_000,
  checkLimitMs: LIMIT_MS,
  async run({ check }) {
    const page = readPage("docs/start/kafka-by-experiment.md");
    const steps = stepsOf(page);

    await check("every question has an experiment", () => {
      const questions = page.split(/^### /m).slice(1);
      assert.equal(questions.length, QUESTION_COUNT);
      for (const question of questions) assert.match(question, /^\$ /m);
    });
    await check("every expectation belongs to one command", () => {
      for (const text of Object.keys(expectations))
        assert.equal(steps.filter(({ command }) => command.includes(text)).length, 1, text);
    });

    const project = await createProject("kafka-by-experiment");
    await using _broker = await startBroker(project, /`npx (naru dev.*?)`/.exec(page)![1]);
    for (const step of steps)
      await check(step.command.replaceAll(/\\\n +/g, ""), () => runStep(project, step));
  },
};

/** Returns the steps of a page in order. Throws if a code block would not be run. */
function stepsOf(page: string): Step[] {
  const blocks = [...page.matchAll(/^```(\w*)\n(.*?)^```$/gms)];
  assert.equal(page.match(/```|~~~/g)?.length, 2 * blocks.length, "a code block is malformed.");

  return blocks.flatMap(({ 1: language, 2: text = "" }, index) => {
    if (language === "ts") {
      assert.match(blocks[index + 1]?.[2] ?? "", /^\$ node /, `no command runs:\n${text}`);
      return [];
    }
    assert.ok(language === "sh" && text.startsWith("$ "), `this block is not run:\n${text}`);

    return text
      .split(/^\$ /m)
      .slice(1)
      .map((entry): Step => {
        const [, command = "", shown = ""] = /^(.*?)(?<!\\)\n(.*)$/s.exec(entry)!;
        const file = /^node (\S+)$/.exec(command)?.[1];
        if (file === undefined) return { command, shown };

        assert.ok(page.includes(`as \`${file}\``), `the page does not say to save ${file}.`);
        return { command, shown, program: { file, text: blocks[index - 1]![2]! } };
      });
  });
}

async function runStep(project: Project, { command, shown, program }: Step): Promise<void> {
  if (program !== undefined) {
    const text = program.text.replaceAll(DEFAULT_ADDRESS, project.bootstrap);
    fs.writeFileSync(path.join(project.cwd, program.file), text);
  }
  const expectation: Expectation =
    Object.entries(expectations).find(([text]) => command.includes(text))?.[1] ?? {};
  const { exitCode = 0, warning, shapeOf = (text) => text, checkConclusion } = expectation;

  const env = { ...project.env, npm_config_update_notifier: "false" };
  const { code, stdout } = await run("sh", ["-c", `exec 2>&1\n${command}`], { ...project, env });
  const printed = stdout
    .split("\n")
    .filter((line) => warning?.test(line) !== true)
    .join("\n");

  const comparison = `The page shows:\n${shown}\nThe command printed:\n${stdout}`;
  assert.equal(code, exitCode, `The exit code is ${code}. ${comparison}`);
  assert.equal(shapeOf(printed), shapeOf(shown), comparison);
  checkConclusion?.(shown);
  checkConclusion?.(printed);
}
