import assert from "node:assert/strict";
import path from "node:path";
import { javaArgs } from "@naru/harness/apache-kafka/installation";
import { apacheKafka } from "@naru/harness/prerequisites";
import { output } from "@naru/harness/processes";
import { seedOfRun } from "@naru/harness/seed";
import { SeededRandom } from "@naru/harness/seeded-random";
import type { Suite } from "../runner/suite.ts";
import { aclSteps, type Step } from "../../../packages/broker/test/security/random-acls.ts";
import { nameSteps } from "./random-distinguished-names.ts";

const program = path.join(import.meta.dirname, "../../programs/java/Decisions.java");

/** Compares Naru's authorizer and certificate principal names with Kafka's and Java's classes. */
export const securityDecisions: Suite = {
  name: "security-decisions",
  about: "ACLs decide as Kafka's StandardAuthorizer does, and certificates get Java's names",
  targets: ["naru"],
  needs: [apacheKafka],
  limitMs: 300_000,
  async run({ check, note }) {
    const seed = seedOfRun();
    note(`seed ${seed}`);
    const random = new SeededRandom(seed);
    const steps = Array.from({ length: 100 }, () => [...aclSteps(random)]).flat();
    const names = Array.from({ length: 1_000 }, () => nameSteps(random)).flat();
    const input = [...steps, ...names].map(({ fields }) => `${fields.join("\t")}\n`).join("");
    const kafkaDecisions = (
      await output("java", javaArgs([program], { logLevel: "ERROR" }), { input, limitMs: 240_000 })
    ).split("\n");
    await check("100,000 authorization decisions match Kafka and a reference model", () =>
      compare(steps, kafkaDecisions),
    );
    await check("1,000 principal names match Java's, with and without mapping rules", () =>
      compare(names, kafkaDecisions.slice(steps.length)),
    );
  },
};

/** Kafka ignores wildcard ACLs for a longer resource name that starts with `*` (decision 0031). */
function escapesWildcard(fields: Step["fields"]): boolean {
  return fields[0] === "ask" && /^\*./.test(String(fields.at(-1)));
}

function compare(steps: readonly Step[], kafkaDecisions: readonly string[]): void {
  const different = steps.flatMap(({ fields, actual, expected = actual }, index) =>
    (actual === kafkaDecisions[index] || escapesWildcard(fields)) && actual === expected
      ? []
      : [`${fields.join(" ")}: ours ${actual}, filter ${expected}, Kafka ${kafkaDecisions[index]}`],
  );
  assert.deepEqual(different.slice(0, 5), []);
}
