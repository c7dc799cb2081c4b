import { clusterTarget } from "./restartable-cluster.ts";
import { SkipError, type Suite } from "../runner/suite.ts";

const LIMIT_MS = 600_000;

/** Adapts a single-broker suite to run against three brokers with replication factor 3. */
export function onThreeBrokers(suite: Suite, when: "always" | "with --all"): Suite {
  return {
    ...suite,
    name: `${suite.name}-on-three`,
    about: `the suite ${suite.name} against three brokers (${when})`,
    targets: ["naru"],
    limitMs: Math.max(suite.limitMs ?? 0, LIMIT_MS),
    async run(context) {
      if (when !== "always" && !context.isLong) throw new SkipError("it runs with --all only");
      await suite.run({ ...context, target: clusterTarget, isLong: false });
    },
  };
}
