import { bugReports } from "../../protocol/bug-reports/bug-reports.suite.ts";
import type { ThirdPartySuite } from "../third-party-suite.ts";
import { runChecks } from "../own-checks.ts";

/** The `bug-reports` conformance suite. Its checks are the cases of one test. */
export const reportedBugs: ThirdPartySuite = {
  name: "bug-reports",
  title: "Public bug reports",
  version: "",
  source: "issues and pull requests",
  arrangement: { nodeIds: [1], listeners: {} },
  needs: bugReports.needs,
  leftOut: [],
  listTests: async () => [bugReports.name],
  open: (brokers) => ({ run: () => runChecks(bugReports, brokers) }),
};
