import type { RunningBroker } from "@naru/harness/brokers/target";
import { WireConnection } from "@naru/harness/wire/connection";
import { batchOf, produce, textRecord } from "@naru/harness/wire/topic";
import { MixedProtocolSession } from "../../consumer-groups/scripts/mixed-protocol-session.ts";

/** A timeout long enough that members need no heartbeats while the tools run. */
const LONG_MS = 1_200_000;
const classic = { sessionTimeoutMs: LONG_MS, rebalanceTimeoutMs: LONG_MS };
const consumer = { topics: ["orders"], rebalanceTimeoutMs: LONG_MS };

/** Broker settings that keep the groups in their initial state. */
export const groupSettings: Readonly<Record<string, string>> = {
  "offsets.topic.num.partitions": "1",
  "group.initial.rebalance.delay.ms": "0",
  "group.consumer.assignment.interval.ms": "0",
  "group.consumer.session.timeout.ms": String(LONG_MS),
  "group.consumer.max.session.timeout.ms": String(LONG_MS),
};

const committed = { "orders-0": 1, "orders-1": 2, "orders-2": 4 };

/** The script that sets up each group, by name. Each group has its own `orders` topic. */
export const groups: Readonly<Record<string, (session: MixedProtocolSession) => Promise<void>>> = {
  simple: (session) => session.commit("", committed),
  "classic-empty": async (session) => {
    await joinSoleClassicMember(session);
    await session.commitAs("a", 3);
    await session.leaveAs("a");
  },
  "classic-live": async (session) => {
    await joinSoleClassicMember(session);
    await session.commitAs("a", 3);
  },
  "classic-static": (session) => joinSoleClassicMember(session, "till-a"),
  // No member has sent SyncGroup yet.
  "classic-joined": (session) => session.joinClassicAs("a", classic),
  "classic-waiting": async (session) => {
    await joinSoleClassicMember(session);
    // This JoinGroup never completes, because the other member does not rejoin.
    session.joinClassicAs("b", { ...classic, isBlocking: true }).catch(() => undefined);
    await session.untilListedAs("PreparingRebalance");
  },
  "new-empty": async (session) => {
    await session.join("x", consumer);
    await session.commit("x", committed);
    await session.leave("x");
  },
  "new-nothing": async (session) => {
    await session.join("x", consumer);
    await session.leave("x");
  },
  "new-live": async (session) => {
    await session.join("x", consumer);
    await session.commit("x", committed);
    await session.join("y", consumer);
    for (const name of ["x", "y", "x", "y"]) await session.consumerHeartbeat(name);
  },
  "new-static": async (session) => {
    await session.join("x", { ...consumer, instanceId: "till-x", assignor: "range" });
    await session.consumerHeartbeat("x");
  },
  // Member x has not yet revoked the partitions that are moving to y.
  "new-moving": async (session) => {
    await session.join("x", consumer);
    await session.join("y", consumer);
    await session.consumerHeartbeat("x", { reports: "nothing" });
  },
  mixed: async (session) => {
    await joinSoleClassicMember(session);
    await session.join("x", consumer);
    await session.joinClassicAs("a", { ...classic, owned: "orders:0,1,2" });
    await session.sync("a");
    await session.consumerHeartbeat("x");
    await session.joinClassicAs("a", { ...classic, owned: "orders:0,1" });
    await session.sync("a");
    await session.consumerHeartbeat("x");
  },
  "of-a-rather-long-name-for-widths": (session) => session.commit("", { "orders-1": 5 }),
};

/** Creates two copies of every group, one for Kafka's tools to modify and one for Naru's. */
export async function makeGroups(broker: RunningBroker): Promise<Disposable> {
  const stack = new DisposableStack();
  const names = Object.keys(groups).flatMap((name) => [`k-${name}`, `n-${name}`]);
  await Promise.all(
    names.map(async (groupId) => {
      const connection = stack.use(await WireConnection.open(broker));
      const blockingConnection = stack.use(await WireConnection.open(broker));
      const session = new MixedProtocolSession(groupId, connection, blockingConnection);
      await session.begin();
      await session.create("orders", 3);
      const topic = session.topic("orders");
      const records = Array.from({ length: 6 }, (_, i) => textRecord(null, String(i), i + 1));
      await produce(connection, { topic, partition: 1 }, batchOf(records));
      await produce(connection, { topic, partition: 2 }, batchOf(records));
      await groups[groupId.slice(2)]!(session);
    }),
  );
  return stack;
}

async function joinSoleClassicMember(
  session: MixedProtocolSession,
  instanceId?: string,
): Promise<void> {
  const options = instanceId === undefined ? classic : { ...classic, instanceId };
  await session.joinClassicAs("a", options);
  await session.sync("a", { a: "orders:0,1,2" });
}

/** Arguments that select all groups. The tool prints a separate table for each. */
const allGroupArgs = Object.keys(groups)
  .map((name) => `--group %-${name}`)
  .join(" ");

/** Arguments for kafka-consumer-groups that list and describe groups. */
export const groupCommands: readonly string[] = [
  "--list",
  "--list --state",
  "--list --type",
  "--list --type --state",
  "--list --type consumer --state stable",
  "--list --state reconciling,preparingrebalance",
  "--list --state nonsense",
  "--list --type nonsense",
  "--list --type streams",
  ...[
    "",
    " --offsets --verbose",
    " --members",
    " --members --verbose",
    " --state",
    " --state --verbose",
  ].map((mode) => `--describe ${allGroupArgs}${mode}`),
  "--describe --group %-classic-live",
  "--describe --group %-new-live --members --verbose",
  "--describe --group %-mixed --members --verbose",
  "--describe --group %-classic-live --state",
  "--describe --all-groups",
  "--describe --all-groups --state --verbose",
  "--describe --group %-nobody",
  "--describe --group %-nobody --members",
  "--describe --group %-nobody --state",
  "--describe --group %-simple --group %-new-empty",
  "--validate-regex ord.*",
  "--validate-regex ord(?=x)",
];

const simple = "--reset-offsets --group %-simple";
const orders = "--topic %-simple.orders";

/** Ordered offset reset commands. The effect of `--execute` is visible to later commands. */
export const resetCommands: readonly string[] = [
  `${simple} ${orders} --to-earliest`,
  `${simple} --all-topics --to-latest --dry-run`,
  `${simple} ${orders}:1,2 --shift-by -1 --execute`,
  `${simple} ${orders} --shift-by 100 --dry-run`,
  `${simple} ${orders} --shift-by -100 --dry-run`,
  `${simple} ${orders} --to-offset 9999 --dry-run`,
  `${simple} ${orders} --to-offset 3 --execute`,
  `${simple} ${orders} --to-datetime 1970-01-01T00:00:00.003Z --dry-run`,
  `${simple} ${orders} --to-datetime 2199-01-01T00:00:00.000+02:00 --dry-run`,
  `${simple} ${orders} --to-datetime soon --dry-run`,
  `${simple} ${orders} --by-duration PT1H --dry-run`,
  `${simple} ${orders} --by-duration soon --dry-run`,
  `${simple} ${orders} --to-current --export`,
  `${simple} ${orders} --to-current --export --dry-run`,
  `${simple} --group %-new-empty ${orders} --to-earliest --dry-run`,
  `${simple} --group %-new-empty --all-topics --to-current --export`,
  `${simple} --from-file FOLDER/%-plan.csv --dry-run`,
  `${simple} --group %-new-empty --from-file FOLDER/%-plans.csv --dry-run`,
  "--reset-offsets --all-groups --all-topics --to-current --dry-run",
  `${simple} ${orders}:7 --to-earliest --dry-run`,
  `${simple} --topic %-nosuch --to-earliest --dry-run`,
  `${simple} --topic %-nosuch:0 --to-earliest --dry-run`,
  "--reset-offsets --group %-classic-live --all-topics --to-earliest --dry-run",
  "--reset-offsets --group %-new-live --all-topics --to-earliest --execute",
  "--reset-offsets --group %-mixed --topic %-mixed.orders --to-earliest --execute",
  `--reset-offsets --group %-fresh ${orders} --to-latest --dry-run`,
  `--reset-offsets --group %-fresh ${orders} --to-latest --execute`,
  "--reset-offsets --group %-new-empty --topic %-new-empty.orders --to-offset 1 --execute",
  `${simple} ${orders}`,
  `${simple} --to-earliest`,
  "--describe --group %-simple",
  "--describe --group %-fresh",
  "--describe --group %-new-empty",
];

export const deleteCommands: readonly string[] = [
  "--delete-offsets --group %-classic-empty --topic %-classic-empty.orders",
  "--delete-offsets --group %-new-empty --topic %-new-empty.orders:0,1",
  "--delete-offsets --group %-classic-live --topic %-classic-live.orders",
  "--delete-offsets --group %-new-live --topic %-new-live.orders",
  "--delete-offsets --group %-mixed --topic %-mixed.orders",
  "--delete-offsets --group %-simple --topic %-nosuch",
  "--delete-offsets --group %-simple --topic %-simple.orders:9",
  "--delete-offsets --group %-simple --topic %-simple.orders:1,9",
  "--delete-offsets --group %-nobody --topic %-simple.orders",
  "--delete-offsets --group %-nobody --topic %-simple.orders:9",
  "--describe --group %-classic-empty",
  "--describe --group %-new-empty",
  "--delete --group %-new-empty",
  "--delete --group %-classic-live",
  "--delete --group %-new-live",
  "--delete --group %-mixed",
  "--delete --group %-simple --group %-nobody",
  "--delete --group %-nobody",
  "--delete --group %-classic-live --group %-mixed",
  "--describe --group %-simple",
  "--list --type --state",
];
