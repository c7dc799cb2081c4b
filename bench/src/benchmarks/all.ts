import type { Benchmark } from "../benchmark.ts";
import { batchesBenchmark, topicBatchesBenchmark } from "./batches.ts";
import { consumerTestBenchmark } from "./consumer-test.ts";
import { failoverBenchmark } from "./failover.ts";
import { featuresBenchmark } from "./features.ts";
import { growthBenchmark } from "./growth.ts";
import { idleClusterBenchmark, idlePartitionsBenchmark } from "./idle-partitions.ts";
import { inProcessBenchmark } from "./in-process.ts";
import { labBenchmark } from "./lab.ts";
import { kafkajsBenchmark } from "./kafkajs.ts";
import { keyedBenchmarks } from "./keyed.ts";
import { listenerBenchmark } from "./listener.ts";
import { metricsBenchmark } from "./metrics.ts";
import { networkBenchmark } from "./network.ts";
import { monitorBenchmark } from "./monitor.ts";
import { parallelBenchmark } from "./parallel.ts";
import { recoveryBenchmark } from "./recovery.ts";
import { replicationBenchmark } from "./replication.ts";
import { loginTimeBenchmark } from "./login-time.ts";
import { serviceBenchmark } from "./service.ts";
import { testClusterBenchmark } from "./test-cluster.ts";
import { streamsCorrectnessBenchmark } from "./streams-correctness.ts";
import { streamsCostsBenchmark } from "./streams-costs.ts";
import { streamsRestoreBenchmark } from "./streams-state.ts";
import { streamsThroughputBenchmark } from "./streams-throughput.ts";
import { streamsRestartBenchmark } from "./streams.ts";

export const benchmarks: readonly Benchmark[] = [
  ...keyedBenchmarks,
  serviceBenchmark,
  idlePartitionsBenchmark,
  idleClusterBenchmark,
  networkBenchmark,
  failoverBenchmark,
  labBenchmark,
  kafkajsBenchmark,
  listenerBenchmark,
  featuresBenchmark,
  parallelBenchmark,
  batchesBenchmark,
  topicBatchesBenchmark,
  monitorBenchmark,
  streamsCorrectnessBenchmark,
  streamsCostsBenchmark,
  streamsThroughputBenchmark,
  streamsRestartBenchmark,
  streamsRestoreBenchmark,
  loginTimeBenchmark,
  growthBenchmark,
  metricsBenchmark,
  inProcessBenchmark,
  testClusterBenchmark,
  consumerTestBenchmark,
  replicationBenchmark,
  recoveryBenchmark,
];
