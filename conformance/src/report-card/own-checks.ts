import { inspect } from "node:util";
import { kafkaTarget } from "@naru/harness/apache-kafka/server";
import { naruTarget } from "@naru/harness/brokers/naru";
import { within } from "@naru/harness/waiting";
import type { Suite } from "../runner/suite.ts";
import type { ArrangedBrokers } from "./arranged-brokers.ts";
import { type Outcome, TEST_LIMIT_MS, type TestRun } from "./third-party-suite.ts";

/** Runs a function as a test case, which fails if the function throws. */
export async function runCase(name: string, body: () => Promise<void> | void): Promise<TestRun> {
  try {
    await within(name, TEST_LIMIT_MS, Promise.resolve(body()));
    return { cases: { [name]: "passed" }, output: "" };
  } catch (error) {
    return { cases: { [name]: "failed" }, output: `${name}\n${inspect(error)}\n` };
  }
}

/** Runs a conformance suite on the same broker implementation. Each check is one case. */
export async function runChecks(
  suite: Suite,
  { kind, directory }: ArrangedBrokers,
): Promise<TestRun> {
  const runs: TestRun[] = [];
  const suiteRun = await runCase(suite.name, () =>
    suite.run({
      target: kind === "naru" ? naruTarget : kafkaTarget,
      directory,
      isLong: false,
      note() {},
      check: async (name, body) => void runs.push(await runCase(name, body)),
    }),
  );
  if (suiteRun.output !== "" || runs.length === 0) runs.push(suiteRun);
  return {
    cases: Object.fromEntries<Outcome>(runs.flatMap(({ cases }) => Object.entries(cases))),
    output: runs.map(({ output }) => output).join(""),
  };
}
