// Internal exports for the `naru lab` command. This API is unstable.
export * from "./index.ts";
export { connect, type Access } from "./cluster/access.ts";
export type {
  BrokerSettings,
  FailingCluster,
  LabCluster,
  OwnBrokers,
} from "./cluster/lab-cluster.ts";
export { diskLimitText, fitDiskLimit, type FreeSpace } from "./cluster/free-space.ts";
export { ledPartitions, reachBrokers, survey } from "./cluster/survey.ts";
export { waitUntil } from "./cluster/wait-until.ts";
export { compare } from "./compare/comparison.ts";
export { goalLineup, sweepLineup, type Baseline, type Lineup } from "./compare/candidates.ts";
export { planFacts, planOf } from "./compare/plan.ts";
export { runPlan } from "./compare/run-plan.ts";
export type { FailureStage } from "./failures/failure-stage.ts";
export { failures, WRITE_BACK_MS, type FailureName } from "./failures/failures.ts";
export { runTrial } from "./failures/run-trial.ts";
export type { TrialOutcome } from "./failures/trial.ts";
export { combineGoals, parseGoals } from "./goals/combine-goals.ts";
export { goals, type GoalSetting } from "./goals/goal-settings.ts";
export { goalLines } from "./goals/goal-text.ts";
export { cautionLines, profileFile } from "./goals/profile-file.ts";
export { isIdentityKey, SettingKeys } from "./goals/setting-keys.ts";
export { layeredSettings, type Setting, type Settings } from "./goals/settings.ts";
export { topicChanges } from "./goals/topic-changes.ts";
export { heapLines, type HeapResult, type HeapRun } from "./heap/heap-lines.ts";
export { javaHeaps, nodeHeaps, type Heap } from "./heap/heaps.ts";
export type { Agents } from "./load/load.ts";
export { LocalAgent } from "./load/local-agent.ts";
export { jsonOrders } from "./load/payloads.ts";
export { runWorkload, workloadSettings } from "./open-messaging/run-workload.ts";
export { workloadResult, type Period } from "./open-messaging/workload-result.ts";
export {
  randomizedPayloads,
  readDriver,
  readWorkload,
  type Driver,
  type Workload,
} from "./open-messaging/workload.ts";
export { alignColumns } from "./report/align-columns.ts";
export { comparisonLines } from "./report/comparison-lines.ts";
export { reportPage } from "./report/report-page.ts";
export { readConfiguration, readSettings } from "./review/read-settings.ts";
export { reviewLines } from "./review/review-lines.ts";
export { reviewSettings } from "./review/review-settings.ts";
export { scenarios, simulationLines, type Scenario } from "./simulate/simulate.ts";
export { busiestHour, type BusiestHour } from "./size/busiest-hour.ts";
export { busiestPartitionLines, type BusiestPartition } from "./size/busiest-partition.ts";
export { handlerLimit } from "./size/handler-limit.ts";
export { newestRecords } from "./size/newest-records.ts";
export { peakLines, type Peak } from "./size/peak.ts";
export { sizeLines } from "./size/size-topic.ts";
export { watchGroup } from "./size/watch-group.ts";
export { SpeedBench, type SpeedBenchParts } from "./speed/speed-bench.ts";
export { indexes, sum } from "./statistics.ts";
export * from "./units.ts";
