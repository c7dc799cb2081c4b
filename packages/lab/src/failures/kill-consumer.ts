import { toError } from "@naru/runtime";
import { connect } from "../cluster/access.ts";
import { partitionCountOf } from "../goals/settings.ts";
import { consume } from "../load/consume.ts";
import { indexes, sum } from "../statistics.ts";
import { GapTracker } from "./gap-tracker.ts";
import {
  recordConsumed,
  untilRecovered,
  RECOVERY_LIMIT_MS,
  type Trial,
  type TrialOutcome,
} from "./trial.ts";

const MEMBER_COUNT = 3;
/** The default auto.commit.interval.ms. The kill occurs at a random point within it. */
const COMMIT_INTERVAL_MS = 5_000;
const CLOSE_LIMIT_MS = 5_000;

/** Kills one member of a group, and waits until the others have caught up on its partitions. */
export async function killConsumer(trial: Trial): Promise<TrialOutcome> {
  const { cluster, settings, signal, writer, topic } = trial;
  const { clock } = cluster.runtime;
  const { ledger } = writer;
  const partitionCount = partitionCountOf(settings);
  const groupId = await trial.topics.createGroup(settings);
  const observed: { gaps?: GapTracker; failure?: Error } = {};

  let members = indexes(MEMBER_COUNT).map((index) => {
    const machine = cluster.clientMachine(`consumer-${index}`);
    const kafka = connect(
      { access: cluster.access, runtime: machine.runtime },
      { side: "consumer", settings },
    );
    const consumer = kafka.consumer({ groupId, topics: [topic], autoOffsetReset: "earliest" });
    consume(consumer, { settings, clock }, (records) => {
      recordConsumed(trial, records);
      observed.gaps?.record(records[0]!.partition);
    }).catch((error: unknown) => (observed.failure ??= toError(error)));
    return { machine, kafka, assignedCount: () => consumer.assignment().length };
  });

  const isBalanced = (): boolean => {
    if (observed.failure !== undefined) throw observed.failure;
    const assignedCounts = members.map(({ assignedCount }) => assignedCount());
    return (
      sum(assignedCounts) === partitionCount &&
      Math.max(...assignedCounts) - Math.min(...assignedCounts) <= 1
    );
  };

  const catchUp = (tick: number): Promise<boolean> => {
    const sessionMs = Number(
      settings.consumer["session.timeout.ms"] ?? settings.group["consumer.session.timeout.ms"] ?? 0,
    );
    return untilRecovered(
      trial,
      () => ledger.hasReached("read", tick),
      sessionMs + RECOVERY_LIMIT_MS,
    );
  };

  try {
    if (!(await untilRecovered(trial, isBalanced))) {
      throw new Error(
        `group ${groupId}: its members did not get their partitions within ${RECOVERY_LIMIT_MS} ms.`,
      );
    }

    await clock.after((1 + trial.chance) * COMMIT_INTERVAL_MS, signal);
    const duplicatesBefore = ledger.audit().doubledCount;

    const victim = members.find(({ assignedCount }) => assignedCount() > 0) ?? members[0]!;
    members = members.filter((member) => member !== victim);
    observed.gaps = new GapTracker(clock, partitionCount);
    victim.machine.kill();

    const hasRecovered = await catchUp(ledger.tickCount);
    const gapSeconds = observed.gaps.longestSeconds;
    await writer.close(CLOSE_LIMIT_MS);
    if (!hasRecovered || !(await catchUp(ledger.tickCount - 1)))
      return { gapSeconds, audit: undefined };

    const audit = ledger.audit();
    return { gapSeconds, audit: { ...audit, doubledCount: audit.doubledCount - duplicatesBefore } };
  } finally {
    await Promise.all(members.map(({ kafka }) => kafka.close({ timeoutMs: CLOSE_LIMIT_MS })));
  }
}
