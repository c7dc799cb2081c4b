// A listener's guarantees, each as a function that returns violations. The checks use handler
// calls, rebalance events, the log output and the contents of topics. Only the check of the memory
// limit relies on the listener's own status.
import * as attempts from "./attempts.ts";
import * as calls from "./calls.ts";
import * as commits from "./commits.ts";
import * as delivery from "./delivery.ts";
import * as forwarding from "./forwarding.ts";
import { historyOf, type History, type Observations } from "./history.ts";
import * as operation from "./operation.ts";
import * as waits from "./waits.ts";

type Check = (history: History) => string[];

/** Each export of these modules is a check. */
const modules: readonly Record<string, Check>[] = [
  delivery,
  commits,
  attempts,
  forwarding,
  calls,
  waits,
  operation,
];

/** Returns one message for each violation of a guarantee. */
export function violatedGuarantees(observed: Observations): string[] {
  const history = historyOf(observed);
  return modules.flatMap((checks) => Object.values(checks)).flatMap((check) => check(history));
}
