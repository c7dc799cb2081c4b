import type { Benchmark } from "../benchmark.ts";
import { clientsBenchmark } from "./clients.ts";
import { consumerTestBenchmark } from "./consumer-test.ts";
import { fetchersBenchmark } from "./fetchers.ts";
import { groupsBenchmark } from "./groups.ts";
import { growthBenchmark } from "./growth.ts";
import { idleClusterBenchmark, idlePartitionsBenchmark } from "./idle-partitions.ts";
import { inProcessBenchmark } from "./in-process.ts";
import { labBenchmark } from "./lab.ts";
import { kafkajsBenchmark } from "./kafkajs.ts";
import { keyedBenchmarks } from "./keyed.ts";
import { listenerBenchmark } from "./listener.ts";
import { memoryBenchmark } from "./memory.ts";
import { metricsBenchmark } from "./metrics.ts";
import { networkBenchmark } from "./network.ts";
import { consoleCostBenchmark } from "./console-cost.ts";
import { consoleBenchmark } from "./console.ts";
import { monitorBenchmark } from "./monitor.ts";
import { recoveryBenchmark } from "./recovery.ts";
import { registryStartBenchmark } from "./registry-start.ts";
import { replicationBenchmark } from "./replication.ts";
import { logAppendBenchmark, networkEchoBenchmark } from "./scripts.ts";
import { loginTimeBenchmark } from "./login-time.ts";
import { secureStartBenchmark } from "./secure-start.ts";
import { securityBenchmark } from "./security.ts";
import { serdesBenchmark } from "./serdes.ts";
import { serviceBenchmark } from "./service.ts";
import { shareGroupsBenchmark } from "./share-groups.ts";
import { testClusterBenchmark } from "./test-cluster.ts";
import { streamsAsyncBenchmark } from "./streams-async.ts";
import { streamsRestoreBenchmark, streamsWindowsBenchmark } from "./streams-state.ts";
import { streamsBenchmark, streamsRestartBenchmark } from "./streams.ts";
import { transactionsBenchmark } from "./transactions.ts";
import { moveBenchmark, quorumBenchmark } from "./quorum.ts";

export const benchmarks: readonly Benchmark[] = [
  ...keyedBenchmarks,
  clientsBenchmark,
  serviceBenchmark,
  idlePartitionsBenchmark,
  idleClusterBenchmark,
  networkBenchmark,
  labBenchmark,
  kafkajsBenchmark,
  listenerBenchmark,
  serdesBenchmark,
  registryStartBenchmark,
  monitorBenchmark,
  consoleBenchmark,
  consoleCostBenchmark,
  streamsBenchmark,
  streamsRestartBenchmark,
  streamsRestoreBenchmark,
  streamsWindowsBenchmark,
  streamsAsyncBenchmark,
  transactionsBenchmark,
  groupsBenchmark,
  shareGroupsBenchmark,
  quorumBenchmark,
  moveBenchmark,
  securityBenchmark,
  secureStartBenchmark,
  loginTimeBenchmark,
  memoryBenchmark,
  growthBenchmark,
  metricsBenchmark,
  inProcessBenchmark,
  testClusterBenchmark,
  consumerTestBenchmark,
  replicationBenchmark,
  fetchersBenchmark,
  recoveryBenchmark,
  networkEchoBenchmark,
  logAppendBenchmark,
];
