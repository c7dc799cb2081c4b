import type { TopicPartition } from "@naru/client";
import { partitionName, valueOf, type Log } from "./model.ts";
import { TOPICS, USER } from "./plan.ts";
import { CHECK_INTERVAL_MS, PROPAGATION_MS, type World } from "./world.ts";

/** Covers a session timeout, a listener's longest backoff (30 s) and a slow handler. */
const RECOVERY_MS = 75_000;
const SLOW_HANDLER_MS = 8_000;
/** Longer than the `metadataMaxAgeMs` of most runs, so that the gap includes a refresh. */
const ACL_GAP_MS = 8_000;
const OFFSETS_TOPIC = "__consumer_offsets";

/** Every run takes all of these steps, in random order. */
export const STEPS: readonly ((world: World) => void | Promise<void>)[] = [
  produce,
  produce,
  pauseAndExpectProgress,
  resumeAll,
  seek,
  seekAndExpectProgress,
  startSlowHandler,
  recreateTopic,
  recreateWhilePaused,
  recreateDuringHandler,
  stopBroker,
  startBrokers,
  restartBroker,
  (world) => denyAccess(world, world.random.pick(["read", "all"])),
  denyAccessBriefly,
  (world) => world.restartApplication(world.random.pick(["close", "close", "kill"])),
];

export async function produce(world: World, topic = world.random.pick(TOPICS)): Promise<void> {
  for (const log of world.onlineLogs) {
    if (log.topic === topic) await world.produce(log, world.random.pick([1, 5, 20, 50]));
  }
}

function pause(world: World, { topic, partition }: TopicPartition): void {
  const target = { topic, partition };
  if (!world.application.driver.pause(target)) return;

  world.trace(`pause ${partitionName(target)}`);
  world.model.paused.set(partitionName(target), target);
}

async function pauseAndExpectProgress(world: World): Promise<void> {
  const log = world.random.pick(world.model.logs);
  pause(world, log);
  await produce(world, log.topic);

  await expectProgress(world);
}

export function resumeAll(world: World): void {
  for (const [name, partition] of world.model.paused) {
    world.trace(`resume ${name}`);
    world.model.paused.delete(name);
    world.application.driver.resume(partition);
  }
}

function seek(world: World): void {
  // A seek has no topic ID, so its target is ambiguous until the client reads the new incarnation.
  const logs = world.model.logs.filter((log) => log.isDelivering);
  if (logs.length === 0) return;

  const log = world.random.pick(logs);
  const offset = world.random.between(0, log.endOffset);
  if (!world.application.driver.seek({ topic: log.topic, partition: log.partition, offset }))
    return;

  world.trace(`seek ${partitionName(log)} to ${offset}`);
  world.model.onSeek(log, offset);
}

async function seekAndExpectProgress(world: World): Promise<void> {
  seek(world);
  await expectProgress(world);
}

async function startSlowHandler(world: World, topic = world.random.pick(TOPICS)): Promise<void> {
  world.trace("make the next handler call slow");
  world.application.nextHandlerMs = SLOW_HANDLER_MS;
  await produce(world, topic);
}

async function recreateTopic(world: World, topic = world.random.pick(TOPICS)): Promise<void> {
  world.trace(`delete ${topic}`);
  await world.operator.admin().deleteTopic(topic);
  world.model.onTopicDeleted(topic);
  await world.sleep(world.random.pick([0, PROPAGATION_MS, 6_000]));

  await world.createTopic(topic);
  await produce(world, topic);
}

async function recreateWhilePaused(world: World): Promise<void> {
  const topic = world.random.pick(TOPICS);
  for (const log of world.model.logs) if (log.topic === topic) pause(world, log);
  await produce(world, topic);
  await world.advanceAndCheck(1_000);

  await recreateTopic(world, topic);
  await world.advanceAndCheck(world.random.pick([0, 7_000]));
  resumeAll(world);
}

async function recreateDuringHandler(world: World): Promise<void> {
  // Without a backlog, the slow handler receives a record of the topic that is deleted.
  await expectProgress(world);

  const topic = world.random.pick(TOPICS);
  await startSlowHandler(world, topic);
  await world.advanceAndCheck(500);

  await recreateTopic(world, topic);
}

/** At most one broker is down, so the group always has a coordinator. */
export async function stopBroker(world: World): Promise<void> {
  await startBrokers(world);
  if (world.plan.groupProtocol !== undefined) {
    await world.cluster.until((state) => state.topic(OFFSETS_TOPIC).isInSync);
  }

  const broker = world.random.pick(world.cluster.brokers);
  world.trace(`stop broker ${broker.id}`);
  await broker.stop();
  await world.sleep(PROPAGATION_MS);
}

export async function startBrokers(world: World): Promise<void> {
  for (const broker of world.cluster.brokers.filter((each) => !each.isRunning)) {
    world.trace(`start broker ${broker.id}`);
    await broker.start();
    await world.sleep(PROPAGATION_MS);
  }
}

async function restartBroker(world: World): Promise<void> {
  await stopBroker(world);
  await startBrokers(world);
}

/** Denying "read" fails fetches and commits. Denying "all" also fails metadata requests. */
async function denyAccess(world: World, operation: "read" | "all"): Promise<void> {
  await restoreAccess(world);

  world.denyAcl = {
    resourceType: "topic",
    resourceName: world.random.pick(TOPICS),
    patternType: "literal",
    principal: `User:${USER}`,
    host: "*",
    operation,
    permissionType: "deny",
  };
  world.trace(`deny ${operation} on ${world.denyAcl.resourceName}`);
  await world.operator.admin().createAcls([world.denyAcl]);
}

async function restoreAccess(world: World): Promise<void> {
  if (world.denyAcl === undefined) return;

  world.trace("restore access");
  await world.operator.admin().deleteAcls([world.denyAcl]);
  world.denyAcl = undefined;
}

async function denyAccessBriefly(world: World): Promise<void> {
  await denyAccess(world, "all");
  await produce(world, world.denyAcl!.resourceName);
  await world.advanceAndCheck(ACL_GAP_MS);

  await restoreAccess(world);
}

/** Requires every partition that is online and not paused to be handled up to a new record. */
export async function expectProgress(world: World): Promise<void> {
  const { model, plan } = world;
  // A missing ACL fails the whole consume loop, so no partition is guaranteed to make progress.
  await restoreAccess(world);

  world.trace("expect progress");
  const activeLogs = world.onlineLogs.filter((log) => !model.paused.has(partitionName(log)));
  for (const log of activeLogs) await world.produce(log, 1);

  // Only a metadata refresh reveals the added partitions of a recreated topic.
  const workMs = activeLogs.reduce((sumMs, log) => sumMs + log.endOffset * plan.handlerMs, 0);
  const deadlineMs = world.nowMs + RECOVERY_MS + plan.metadataMaxAgeMs + workMs;
  while (activeLogs.some(isLagging) && world.nowMs < deadlineMs) {
    for (const log of activeLogs) if (log.position === "latest") await world.produce(log, 1);
    await world.advanceAndCheck(CHECK_INTERVAL_MS);
  }

  const unhandled = activeLogs.filter(isLagging).map((log) => valueOf(log, log.handledOffset));
  if (unhandled.length === 0) return;

  const offlineCount = model.logs.length - world.onlineLogs.length;
  const excludedText = `${offlineCount} partitions offline, ${model.paused.size} paused`;
  throw new Error(`progress: ${unhandled.join(", ")} not handled, with ${excludedText}`);
}

function isLagging(log: Log): boolean {
  return log.handledOffset < log.endOffset;
}
