import type { BrokerSettings, FailingCluster } from "../cluster/lab-cluster.ts";
import type { FailureName } from "./failures.ts";

/** Where failures happen: on a new simulated cluster each, or on one real cluster in turn. */
export interface FailureStage {
  readonly isSimulated: boolean;
  /** The failures that cannot happen here, each with the reason. */
  readonly impossible: Readonly<Partial<Record<FailureName, string>>>;
  run<Result>(
    setUp: { readonly seed: number; readonly brokerSettings: BrokerSettings },
    program: (cluster: FailingCluster) => Promise<Result>,
  ): Promise<Result>;
}
