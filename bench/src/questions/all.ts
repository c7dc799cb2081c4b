import type { Question } from "../question.ts";
import { clientsQuestion } from "./clients.ts";
import { consumerTestQuestion } from "./consumer-test.ts";
import { fetchersQuestion } from "./fetchers.ts";
import { groupsQuestion } from "./groups.ts";
import { growthQuestion } from "./growth.ts";
import { inProcessQuestion } from "./in-process.ts";
import { labQuestion } from "./lab.ts";
import { kafkajsQuestion } from "./kafkajs.ts";
import { keyedQuestions } from "./keyed.ts";
import { listenerQuestion } from "./listener.ts";
import { memoryQuestion } from "./memory.ts";
import { metricsQuestion } from "./metrics.ts";
import { networkQuestion } from "./network.ts";
import { consoleCostQuestion } from "./console-cost.ts";
import { consoleQuestion } from "./console.ts";
import { monitorQuestion } from "./monitor.ts";
import { recoveryQuestion } from "./recovery.ts";
import { registryStartQuestion } from "./registry-start.ts";
import { replicationQuestion } from "./replication.ts";
import { logAppendQuestion, networkEchoQuestion } from "./scripts.ts";
import { loginTimeQuestion } from "./login-time.ts";
import { secureStartQuestion } from "./secure-start.ts";
import { securityQuestion } from "./security.ts";
import { serdesQuestion } from "./serdes.ts";
import { shareGroupsQuestion } from "./share-groups.ts";
import { testClusterQuestion } from "./test-cluster.ts";
import { streamsQuestion, streamsRestartQuestion } from "./streams.ts";
import { transactionsQuestion } from "./transactions.ts";
import { moveQuestion, quorumQuestion } from "./quorum.ts";

export const questions: readonly Question[] = [
  ...keyedQuestions,
  clientsQuestion,
  networkQuestion,
  labQuestion,
  kafkajsQuestion,
  listenerQuestion,
  serdesQuestion,
  registryStartQuestion,
  monitorQuestion,
  consoleQuestion,
  consoleCostQuestion,
  streamsQuestion,
  streamsRestartQuestion,
  transactionsQuestion,
  groupsQuestion,
  shareGroupsQuestion,
  quorumQuestion,
  moveQuestion,
  securityQuestion,
  secureStartQuestion,
  loginTimeQuestion,
  memoryQuestion,
  growthQuestion,
  metricsQuestion,
  inProcessQuestion,
  testClusterQuestion,
  consumerTestQuestion,
  replicationQuestion,
  fetchersQuestion,
  recoveryQuestion,
  networkEchoQuestion,
  logAppendQuestion,
];
