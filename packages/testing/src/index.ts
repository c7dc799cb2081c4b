export { startCluster } from "./start-cluster.ts";
export type { ClientMachine } from "./client-machine.ts";
export type { Cluster, Side } from "./cluster.ts";
export type { ClusterNode, NodeDisk } from "./cluster-node.ts";
export type { ClusterOptions } from "./cluster-options.ts";
export type { ClusterState, TopicState } from "./cluster-state.ts";
export { startTestBroker, type TestBroker, type TestBrokerOptions } from "./start-test-broker.ts";
export type {
  Fault,
  FaultApi,
  ForcedRebalance,
  RequestFailure,
  RequestFilter,
} from "./fault-options.ts";
export type {
  TestKit,
  TestKitOptions,
  WaitForGroupOptions,
  WaitForRecordsOptions,
  WaitOptions,
  WaitUntilConsumedOptions,
} from "./test-kit.ts";
export type { TestRecord, TestRecordOf } from "./test-record.ts";
