import * as broker from "./broker/broker-options.ts";
import * as acl from "./acl/acl-options.ts";
import { backupDeclaration, restoreDeclaration } from "./backup/backup-options.ts";
import { command, type Command } from "./command.ts";
import { consumeDeclaration } from "./consume/consume-options.ts";
import { demoDeclaration } from "./demo/demo-options.ts";
import * as dlt from "./dlt/dlt-options.ts";
import * as feature from "./feature/feature-options.ts";
import { freeSpaceDeclaration } from "./free-space/free-space-options.ts";
import * as group from "./group/group-options.ts";
import { healthDeclaration } from "./health/health-options.ts";
import { lagDeclaration } from "./lag/lag-options.ts";
import { consoleDeclaration, monitorDeclaration } from "./monitor/monitor-options.ts";
import * as lab from "./lab/lab-options.ts";
import { produceDeclaration } from "./produce/produce-options.ts";
import * as quorum from "./quorum/quorum-options.ts";
import { rebuildDeclaration } from "./quorum/rebuild-options.ts";
import * as schema from "./schema-registry/schema-options.ts";
import { devDeclaration } from "./start/dev-options.ts";
import { startDeclaration } from "./start/start-options.ts";
import * as streams from "./streams/streams-options.ts";
import * as transaction from "./transaction/transaction-options.ts";
import * as user from "./user/user-options.ts";
import {
  alterDeclaration,
  createDeclaration,
  deleteDeclaration,
  describeDeclaration,
  emptyDeclaration,
  listDeclaration,
} from "./topic/topic-options.ts";

/** All `naru` commands. Implementations are imported lazily to keep startup fast. */
export const commands: readonly Command[] = [
  command(startDeclaration, async () => (await import("./start/start.ts")).start),
  command(devDeclaration, async () => (await import("./start/dev.ts")).dev),
  command(demoDeclaration, async () => (await import("./demo/demo.ts")).demo),
  command(healthDeclaration, async () => (await import("./health/health.ts")).health),
  command(backupDeclaration, async () => (await import("./backup/backup.ts")).backup),
  command(restoreDeclaration, async () => (await import("./backup/restore.ts")).restore),
  command(freeSpaceDeclaration, async () => (await import("./free-space/free-space.ts")).freeSpace),
  command(createDeclaration, async () => (await import("./topic/create-topics.ts")).createTopics),
  command(listDeclaration, async () => (await import("./topic/list-topics.ts")).listTopics),
  command(
    describeDeclaration,
    async () => (await import("./topic/describe-topics.ts")).describeTopics,
  ),
  command(alterDeclaration, async () => (await import("./topic/alter-topic.ts")).alterTopic),
  command(emptyDeclaration, async () => (await import("./topic/empty-topics.ts")).emptyTopics),
  command(deleteDeclaration, async () => (await import("./topic/delete-topics.ts")).deleteTopics),
  command(group.listDeclaration, async () => (await import("./group/list-groups.ts")).listGroups),
  command(
    group.describeDeclaration,
    async () => (await import("./group/describe-groups.ts")).describeGroups,
  ),
  command(
    group.membersDeclaration,
    async () => (await import("./group/group-members.ts")).groupMembers,
  ),
  command(
    group.resetDeclaration,
    async () => (await import("./group/reset-offsets.ts")).resetOffsets,
  ),
  command(
    group.deleteDeclaration,
    async () => (await import("./group/delete-groups.ts")).deleteGroups,
  ),
  command(lagDeclaration, async () => (await import("./lag/lag.ts")).lag),
  command(consoleDeclaration, async () => (await import("./monitor/console.ts")).runConsole),
  command(monitorDeclaration, async () => (await import("./monitor/monitor.ts")).monitor),
  command(
    schema.serverDeclaration,
    async () => (await import("./schema-registry/run-registry.ts")).runRegistry,
  ),
  command(
    schema.listDeclaration,
    async () => (await import("./schema-registry/schema-commands.ts")).listSchemas,
  ),
  command(
    schema.getDeclaration,
    async () => (await import("./schema-registry/schema-commands.ts")).getSchema,
  ),
  command(
    schema.registerDeclaration,
    async () => (await import("./schema-registry/schema-commands.ts")).registerSchema,
  ),
  command(
    schema.checkDeclaration,
    async () => (await import("./schema-registry/schema-commands.ts")).checkSchema,
  ),
  command(
    schema.deleteDeclaration,
    async () => (await import("./schema-registry/schema-commands.ts")).deleteSchema,
  ),
  command(
    schema.typesDeclaration,
    async () => (await import("./schema-registry/schema-types.ts")).printSchemaTypes,
  ),
  command(user.createDeclaration, async () => (await import("./user/change-users.ts")).createUser),
  command(user.listDeclaration, async () => (await import("./user/list-users.ts")).listUsers),
  command(user.alterDeclaration, async () => (await import("./user/change-users.ts")).alterUser),
  command(user.deleteDeclaration, async () => (await import("./user/delete-user.ts")).deleteUser),
  command(
    user.settingsDeclaration,
    async () => (await import("./user/user-settings.ts")).userSettings,
  ),
  command(acl.allowDeclaration, async () => (await import("./acl/change-acls.ts")).allow),
  command(acl.denyDeclaration, async () => (await import("./acl/change-acls.ts")).deny),
  command(acl.removeDeclaration, async () => (await import("./acl/change-acls.ts")).remove),
  command(acl.checkDeclaration, async () => (await import("./acl/check-acls.ts")).check),
  command(acl.listDeclaration, async () => (await import("./acl/list-acls.ts")).listAcls),
  command(
    dlt.listDeclaration,
    async () => (await import("./dlt/list-dead-letters.ts")).listDeadLetters,
  ),
  command(
    dlt.showDeclaration,
    async () => (await import("./dlt/show-dead-letters.ts")).showDeadLetters,
  ),
  command(
    dlt.redriveDeclaration,
    async () => (await import("./dlt/redrive-dead-letters.ts")).redriveDeadLetters,
  ),
  command(
    dlt.discardDeclaration,
    async () => (await import("./dlt/discard-dead-letters.ts")).discardDeadLetters,
  ),
  command(
    broker.listDeclaration,
    async () => (await import("./broker/list-brokers.ts")).listBrokers,
  ),
  command(
    broker.safeToStopDeclaration,
    async () => (await import("./broker/safe-to-stop.ts")).safeToStop,
  ),
  command(
    broker.drainDeclaration,
    async () => (await import("./broker/drain-broker.ts")).drainBroker,
  ),
  command(
    broker.rebalanceDeclaration,
    async () => (await import("./broker/rebalance-brokers.ts")).rebalanceBrokers,
  ),
  command(
    broker.removeDeclaration,
    async () => (await import("./broker/remove-broker.ts")).removeBroker,
  ),
  command(
    quorum.startDeclaration,
    async () => (await import("./quorum/start-quorum.ts")).startQuorum,
  ),
  command(
    quorum.describeDeclaration,
    async () => (await import("./quorum/describe-quorum.ts")).describeQuorum,
  ),
  command(
    quorum.removeDeclaration,
    async () => (await import("./quorum/remove-voter.ts")).removeVoter,
  ),
  command(rebuildDeclaration, async () => (await import("./quorum/rebuild-quorum.ts")).rebuild),
  command(
    streams.describeDeclaration,
    async () => (await import("./streams/describe-topology.ts")).describeTopology,
  ),
  command(
    streams.resetDeclaration,
    async () => (await import("./streams/reset-application.ts")).resetApplication,
  ),
  command(
    feature.describeDeclaration,
    async () => (await import("./feature/describe-features.ts")).describeFeatures,
  ),
  command(
    feature.upgradeDeclaration,
    async () => (await import("./feature/change-features.ts")).upgradeFeatures,
  ),
  command(
    feature.downgradeDeclaration,
    async () => (await import("./feature/change-features.ts")).downgradeFeatures,
  ),
  command(
    transaction.listDeclaration,
    async () => (await import("./transaction/list-transactions.ts")).listTransactions,
  ),
  command(
    transaction.describeDeclaration,
    async () => (await import("./transaction/describe-transactions.ts")).describeTransactions,
  ),
  command(
    transaction.abortDeclaration,
    async () => (await import("./transaction/abort-transaction.ts")).abortTransaction,
  ),
  command(
    transaction.findHangingDeclaration,
    async () => (await import("./transaction/find-hanging.ts")).findHanging,
  ),
  command(produceDeclaration, async () => (await import("./produce/produce.ts")).produce),
  command(consumeDeclaration, async () => (await import("./consume/consume.ts")).consume),
  command(lab.profileDeclaration, async () => (await import("./lab/profile.ts")).profile),
  command(lab.compareDeclaration, async () => (await import("./lab/compare.ts")).compare),
  command(lab.sweepDeclaration, async () => (await import("./lab/compare.ts")).sweep),
  command(lab.simulateDeclaration, async () => (await import("./lab/simulate.ts")).simulate),
  command(lab.sizeDeclaration, async () => (await import("./lab/size.ts")).size),
  command(lab.heapDeclaration, async () => (await import("./lab/heap.ts")).heap),
  command(lab.runDeclaration, async () => (await import("./lab/run.ts")).run),
];
