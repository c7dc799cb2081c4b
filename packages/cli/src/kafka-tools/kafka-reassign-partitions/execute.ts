import {
  copyOf,
  LOG_DIR_RATE,
  PartialFailureError,
  runningBrokers,
  setOnBrokers,
  setThrottles,
  type Copy,
  type NewPartitionReassignment,
  type PartitionReassignment,
  type ReplicaLogDir,
} from "@naru/client/tools";
import { isProtocolError } from "@naru/protocol";
import { printText } from "../../io.ts";
import { javaException } from "../framework/java-exception.ts";
import { nameOf } from "../../name-of.ts";
import { currentPlanText, partitionsOf } from "./current-plan.ts";
import {
  duplicatesIn,
  plural,
  readPlan,
  replicaName,
  TerseError,
  topicsOf,
  type Plan,
  type ReassignContext,
} from "./plan.ts";
import { clearThrottles } from "./verify.ts";

const TIMEOUT_MS = 10_000;
const RETRY_BACKOFF_MS = 100;
const LONG_MAX = 2 ** 63;

/** Runs --execute: validates the plan, sets throttles and starts the reassignments. */
export async function execute(context: ReassignContext): Promise<void> {
  const { admin, options, io } = context;
  const plan = await readPlan(context);
  const { partitions } = plan;
  checkPlan(plan);

  const inProgress = await admin.listPartitionReassignments();
  if (inProgress.length > 0 && !options.has("additional")) {
    throw new TerseError(
      "Cannot execute because there is an existing partition assignment.  Use --additional to " +
        "override this and create a new partition assignment in addition to the existing one. The " +
        "--additional flag can also be used to change the throttle by resubmitting the current reassignment.",
    );
  }

  const running = await runningBrokers(admin);
  const unknownBrokerId = partitions
    .flatMap(({ replicas }) => replicas)
    .find((id) => !running.includes(id));
  if (unknownBrokerId !== undefined) throw new Error(`Unknown broker id ${unknownBrokerId}`);

  const currentByName = new Map(
    (await partitionsOf(admin, topicsOf(partitions))).map((each) => [nameOf(each), each]),
  );
  const names = partitions.map(nameOf);
  const missing = names.filter((name) => !currentByName.has(name)).join(", ");
  if (missing !== "") {
    throw new Error(
      javaException("UNKNOWN_TOPIC_OR_PARTITION", `Unable to find partition: ${missing}`),
    );
  }
  const current = names.map((name) => currentByName.get(name)!);

  printText(
    io,
    `Current partition replica assignment\n\n${await currentPlanText(admin, current)}\n`,
  );
  io.out("Save this to use as the --reassignment-json-file option during rollback");

  const copies = current.map((each, index) => copyOf(each, partitions[index]!.replicas));
  await applyThrottles(context, plan, includeInProgress(copies, inProgress));

  const failures = await reassign(
    context,
    partitions.map((each) => ({ ...each, targetReplicas: each.replicas })),
  );
  if (failures.length > 0)
    throw new TerseError(`Error reassigning partition(s):\n${failures.join("\n")}`);
  io.out(`Successfully started partition reassignment${plural(names)} for ${names.join()}`);
  await moveLogDirs(context, plan.logDirs);
}

/** Runs --cancel: cancels the plan's active reassignments and log directory moves. */
export async function cancel(context: ReassignContext): Promise<void> {
  const { admin, io } = context;
  const plan = await readPlan(context);
  const inProgress = new Set((await admin.listPartitionReassignments()).map(nameOf));
  const active = plan.partitions.filter((each) => inProgress.has(nameOf(each)));

  const failures = await reassign(
    context,
    active.map((each) => ({ ...each, targetReplicas: null })),
  );
  if (failures.length > 0) {
    throw new TerseError(
      `Error cancelling partition reassignment${plural(failures)} for:\n${failures.join("\n")}`,
    );
  }
  io.out(
    active.length === 0
      ? "None of the specified partition reassignments are active."
      : `Successfully cancelled partition reassignment${plural(active)} for: ${active.map(nameOf).join()}`,
  );

  const reverseMoves = (await admin.describeReplicaLogDirs(plan.logDirs)).flatMap((replica) => {
    const { currentReplicaLogDir: logDir, futureReplicaLogDir } = replica;
    return logDir === undefined || futureReplicaLogDir === undefined
      ? []
      : [{ ...replica, logDir }];
  });
  // Kafka's tool prints this message without a line feed.
  if (reverseMoves.length === 0)
    await io.write(Buffer.from("None of the specified partition moves are active."));
  await moveLogDirs(context, reverseMoves);
  await clearThrottles(context, plan);
}

function checkPlan({ partitions }: Plan): void {
  if (partitions.length === 0) throw new Error("Partition reassignment list cannot be empty");
  if (partitions.some(({ replicas }) => replicas.length === 0))
    throw new Error("Partition replica list cannot be empty");
  const duplicates = duplicatesIn(partitions.map(nameOf)).join();
  if (duplicates !== "")
    throw new Error(`Partition reassignment contains duplicate topic partitions: ${duplicates}`);
  const repeated = partitions.flatMap((each) => {
    const ids = duplicatesIn(each.replicas).join();
    return ids === "" ? [] : [`${nameOf(each)} contains multiple entries for ${ids}`];
  });
  if (repeated.length === 0) return;
  throw new Error(
    `Partition replica lists may not contain duplicate entries: ${repeated.join(". ")}`,
  );
}

/** A throttle also covers reassignments that are already in progress. */
function includeInProgress(
  copies: readonly Copy[],
  inProgress: readonly PartitionReassignment[],
): Copy[] {
  const others = inProgress.map((move) =>
    copyOf({ ...move, adding: move.addingReplicas }, move.addingReplicas),
  );
  return [...new Map([...others, ...copies].map((copy) => [nameOf(copy), copy])).values()];
}

async function applyThrottles(
  { admin, options, io }: ReassignContext,
  { logDirs }: Plan,
  copies: readonly Copy[],
): Promise<void> {
  const rate = options.integer("throttle", LONG_MAX) ?? -1;
  const logDirRate = options.integer("replica-alter-log-dirs-throttle", LONG_MAX) ?? -1;
  if (rate < 0 && logDirRate < 0) return;

  io.out(
    "Warning: You must run --verify periodically, until the reassignment completes, to ensure the throttle is removed.",
  );
  if (rate >= 0) {
    await setThrottles(admin, copies, rate);
    io.out(`The inter-broker throttle limit was set to ${rate} B/s`);
  }

  if (logDirRate >= 0) {
    await setOnBrokers(admin, new Set(logDirs.map(({ brokerId }) => brokerId)), {
      [LOG_DIR_RATE]: String(logDirRate),
    });
    io.out(`The replica-alter-dir throttle limit was set to ${logDirRate} B/s`);
  }
}

/** Submits reassignments, and returns a message for each one that the controller rejects. */
async function reassign(
  { admin, options }: ReassignContext,
  moves: readonly NewPartitionReassignment[],
): Promise<string[]> {
  const allowReplicationFactorChange = !options.has("disallow-replication-factor-change");
  const failures = await failuresOf(
    admin.alterPartitionReassignments(moves, { allowReplicationFactorChange }),
  );
  return Array.from(failures.values(), ({ message }) => message);
}

/** Starts log directory moves. Retries REPLICA_NOT_AVAILABLE until the replica is created. */
async function moveLogDirs(
  { admin, options, services, io }: ReassignContext,
  replicas: readonly ReplicaLogDir[],
): Promise<void> {
  const { clock } = services.runtime;
  const deadlineMs = clock.monotonicMs() + (options.integer("timeout", LONG_MAX) ?? TIMEOUT_MS);

  for (let pending = replicas; ; await clock.after(RETRY_BACKOFF_MS)) {
    const failures = await failuresOf(admin.alterReplicaLogDirs(pending));
    for (const [index, cause] of failures) {
      if (isProtocolError(cause) && cause.code === "REPLICA_NOT_AVAILABLE") continue;
      throw new Error(`Failed to alter dir for ${replicaName(pending[index]!)}`, { cause });
    }

    for (const replica of pending.filter((_, index) => !failures.has(index))) {
      const replicaLabel = `replica ${nameOf(replica)} with broker ${replica.brokerId}`;
      io.out(`Successfully started moving log directory to ${replica.logDir} for ${replicaLabel} `);
    }

    pending = pending.filter((_, index) => failures.has(index));
    if (pending.length === 0) return;
    if (clock.monotonicMs() >= deadlineMs) {
      const names = pending.map(replicaName).join();
      throw new TerseError(
        `Timed out before log directory move${plural(pending)} could be started for: ${names}`,
      );
    }
  }
}

/** Returns the errors of a batched call by item index. */
async function failuresOf(call: Promise<void>): Promise<ReadonlyMap<number, Error>> {
  try {
    await call;
    return new Map();
  } catch (error) {
    if (error instanceof PartialFailureError) return error.failures;
    throw error;
  }
}
