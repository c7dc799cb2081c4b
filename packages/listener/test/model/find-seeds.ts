// Without arguments, prints how many of CI's runs reach each mark. With a part of a mark's name,
// searches for seeds that reach the mark. A second argument limits the search to one scenario.
/* oxlint-disable no-console, no-restricted-globals -- This file is a command. */
import type { Mark } from "@naru/harness/marks";
import { marks, runModel } from "./marked-model.ts";
import { runOf, runs, scenarios, type Run } from "./scenarios.ts";

const FOUND_COUNT_MAX = 3;
const SEED_MAX = 100;

async function marksReachedBy({ seed, plan }: Run): Promise<Mark[]> {
  for (const mark of marks) mark.count = 0;
  await runModel({ seed, plan });
  return marks.filter(({ count }) => count > 0);
}

async function printReach(): Promise<void> {
  const reached: Mark[] = [];
  for (const run of runs) reached.push(...(await marksReachedBy(run)));

  const runCountOf = (mark: Mark): number => reached.filter((each) => each === mark).length;
  for (const mark of marks.toSorted((one, other) => runCountOf(one) - runCountOf(other)))
    console.log(`${String(runCountOf(mark)).padStart(3)}  ${mark.name} (${mark.location})`);
}

async function printSeeds(text: string, scenarioNames: readonly string[]): Promise<void> {
  const [mark, ...others] = marks.filter(({ name }) => name.includes(text));
  if (mark === undefined || others.length > 0)
    throw new Error(`"${text}" must be part of the name of exactly one mark.`);

  let foundCount = 0;
  for (let seed = 1; seed <= SEED_MAX && foundCount < FOUND_COUNT_MAX; seed += 1) {
    for (const run of scenarioNames.map((name) => runOf(name, seed))) {
      if (!(await marksReachedBy(run)).includes(mark)) continue;
      console.log(run.name);
      foundCount += 1;
    }
  }
  if (foundCount === 0)
    throw new Error(`no seed up to ${SEED_MAX} reaches "${mark.name}". Add a scenario or a fault.`);
}

const [text, scenario] = process.argv.slice(2);
if (text === undefined) await printReach();
else await printSeeds(text, scenario === undefined ? Object.keys(scenarios) : [scenario]);
