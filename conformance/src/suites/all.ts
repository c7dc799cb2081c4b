import type { Suite } from "../runner/suite.ts";
import { badCompany } from "./bad-company.ts";
import { bugReports } from "./bug-reports.ts";
import { client } from "./client.ts";
import { clientAssignors } from "./client-assignors.ts";
import { clientConfigs } from "./client-configs.ts";
import { clientGroups } from "./client-groups.ts";
import { clientLogin } from "./client-login.ts";
import { clientFailover } from "./client-failover.ts";
import { clientOlderKafka } from "./client-older-kafka.ts";
import { clientPartitioners } from "./client-partitioners.ts";
import { clientSticky } from "./client-sticky.ts";
import { cleanStop } from "./clean-stop.ts";
import { differential } from "../differential/suite.ts";
import { clusterKills } from "./cluster-kills.ts";
import { clusterMishaps } from "./cluster-mishaps.ts";
import { codecTables } from "./codec-tables.ts";
import { compaction } from "./compaction.ts";
import { consumerProtocol } from "./consumer-protocol.ts";
import { consumerGroups } from "./consumer-groups.ts";
import { diskFull } from "./disk-full.ts";
import { dumpLog } from "./dump-log.ts";
import { emailSend } from "./email-send.ts";
import { exactlyOnce } from "./exactly-once.ts";
import { filledFolder } from "./filled-folder.ts";
import { flights } from "./flights.ts";
import { folderSwap } from "./folder-swap.ts";
import { fromKafkajs } from "./from-kafkajs.ts";
import { golden } from "./golden.ts";
import { groupFifty } from "./group-fifty.ts";
import { groupLife } from "./group-life.ts";
import { groupRecords } from "./group-records.ts";
import { groupLoad } from "./group-load.ts";
import { groupMixed } from "./group-mixed.ts";
import { groupConversion } from "./group-conversion.ts";
import { groupConfigs } from "./group-configs.ts";
import { groupRules } from "./group-rules.ts";
import { groupSwap } from "./group-swap.ts";
import { hangingTransaction } from "./hanging-transaction.ts";
import { kafkaAdminTools } from "./kafka-admin-tools.ts";
import { kafkaPythonSuite } from "./kafka-python.ts";
import { kafkaTools } from "./kafka-tools.ts";
import { kafkaTs } from "./kafka-ts.ts";
import { kafkajs } from "./kafkajs.ts";
import { kcat } from "./kcat.ts";
import { kill } from "./kill.ts";
import { listener } from "./listener.ts";
import { losingABroker } from "./losing-a-broker.ts";
import { lookAlikeConsole } from "./look-alike-console.ts";
import { lab } from "./lab.ts";
import { lookAlikePerf } from "./look-alike-perf.ts";
import { lookAlikeTransactions } from "./look-alike-transactions.ts";
import { lookAlike } from "./look-alike.ts";
import { manyKills } from "./many-kills.ts";
import { mirrorMakerSuite } from "./mirror-maker.ts";
import { anyQuorum } from "./any-quorum.ts";
import { intoTheQuorum } from "./into-the-quorum.ts";
import { mixedKills } from "./mixed-kills.ts";
import { replacingBrokers } from "./replacing-brokers.ts";
import { sideBySide } from "./side-by-side.ts";
import { mixedCluster } from "./mixed-cluster.ts";
import { consoleSuite } from "./console.ts";
import { monitorExporters } from "./monitor-exporters.ts";
import { monitor } from "./monitor.ts";
import { nestjs } from "./nestjs.ts";
import { onThreeBrokers } from "./on-three-brokers.ts";
import { ordersAndPayments } from "./orders-and-payments.ts";
import { packedClient } from "./packed-client.ts";
import { packedKafkajs } from "./packed-kafkajs.ts";
import { packedPackages } from "./packed-packages.ts";
import { platformatic } from "./platformatic.ts";
import { requestAndReply } from "./request-and-reply.ts";
import { retention } from "./retention.ts";
import { rollingUpgrade } from "./rolling-upgrade.ts";
import { sameOutput } from "./same-output.ts";
import { sameScenario } from "./same-scenario.ts";
import { secureStart } from "./secure-start.ts";
import { securityAnswers } from "./security-answers.ts";
import { securityClients } from "./security-clients.ts";
import { securityDecisions } from "./security-decisions.ts";
import { securityNodes } from "./security-nodes.ts";
import { shortTransactions } from "./short-transactions.ts";
import { springBootSettings } from "./spring-boot.ts";
import { springRetryTopics } from "./spring-retry-topics.ts";
import { startBrokers } from "./start-brokers.ts";
import { streamsKills } from "./streams-kills.ts";
import { streamsTakeOver } from "./streams-take-over.ts";
import { streamsTopologies } from "./streams-topologies.ts";
import { testRunners } from "./test-runners.ts";
import { transactionRecords } from "./transaction-records.ts";
import { transactionSwap } from "./transaction-swap.ts";

/** Every suite, in the order of their running. */
export const suites: readonly Suite[] = [
  client,
  clientOlderKafka,
  clientPartitioners,
  clientSticky,
  clientFailover,
  listener,
  monitor,
  monitorExporters,
  consoleSuite,
  kcat,
  kafkajs,
  fromKafkajs,
  kafkaTs,
  kafkaPythonSuite,
  platformatic,
  packedPackages,
  packedClient,
  packedKafkajs,
  testRunners,
  nestjs,
  consumerGroups,
  groupRecords,
  groupLife,
  groupFifty,
  groupMixed,
  clientGroups,
  groupLoad,
  consumerProtocol,
  kafkaTools,
  kafkaAdminTools,
  mirrorMakerSuite,
  mixedCluster,
  intoTheQuorum,
  anyQuorum,
  sideBySide,
  replacingBrokers,
  mixedKills,
  lookAlike,
  lookAlikeConsole,
  lookAlikePerf,
  lab,
  lookAlikeTransactions,
  sameOutput,
  sameScenario,
  dumpLog,
  codecTables,
  groupConversion,
  rollingUpgrade,
  groupConfigs,
  groupRules,
  clientAssignors,
  golden,
  folderSwap,
  groupSwap,
  transactionSwap,
  compaction,
  retention,
  differential,
  badCompany,
  bugReports,
  diskFull,
  cleanStop,
  kill,
  flights,
  losingABroker,
  ordersAndPayments,
  emailSend,
  streamsTopologies,
  streamsTakeOver,
  streamsKills,
  hangingTransaction,
  filledFolder,
  shortTransactions,
  transactionRecords,
  exactlyOnce,
  clusterKills,
  manyKills,
  clusterMishaps,
  startBrokers,
  onThreeBrokers(shortTransactions, "always"),
  ...[
    client,
    kcat,
    kafkajs,
    kafkaTs,
    kafkaPythonSuite,
    platformatic,
    consumerGroups,
    groupLife,
    groupFifty,
    groupMixed,
    clientGroups,
    exactlyOnce,
    ordersAndPayments,
  ].map((suite) => onThreeBrokers(suite, "with --all")),
  clientConfigs,
  springBootSettings,
  requestAndReply,
  springRetryTopics,
  clientLogin,
  secureStart,
  securityAnswers,
  securityClients,
  securityDecisions,
  securityNodes,
];
