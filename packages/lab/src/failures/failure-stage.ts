import type { BrokerSettings, FailingCluster } from "../cluster/lab-cluster.ts";
import type { FailureName } from "./failures.ts";

/** The environment of failure trials: a new simulated cluster per trial, or one real cluster. */
export interface FailureStage {
  readonly isSimulated: boolean;
  /** The failure scenarios that this environment does not support, each with the reason. */
  readonly impossible: Readonly<Partial<Record<FailureName, string>>>;
  run<Result>(
    setUp: { readonly seed: number; readonly brokerSettings: BrokerSettings },
    program: (cluster: FailingCluster) => Promise<Result>,
  ): Promise<Result>;
}
