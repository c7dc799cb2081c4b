import { codeOf, errorByCode } from "@naru/protocol";
import type { AlterPartitionResponsePartitionData as PartitionResult } from "@naru/protocol/messages/alter-partition";
import { messageOf, scheduleExpiry, type Clock, type Logger, type Timer } from "@naru/runtime";
import { controllerCalls } from "../controller/controller-calls.ts";
import type { ControllerChannel } from "../controller/controller-channel.ts";
import { isActive, type BrokersImage } from "../metadata/brokers-image.ts";
import type { IsrMember } from "../partition/in-sync-replicas.ts";
import type { Partition } from "../partition/partition.ts";

export interface IsrChangesOptions {
  readonly clock: Clock;
  readonly logger: Logger;
  readonly controller: Pick<ControllerChannel, "request">;
  readonly identity: () => { readonly brokerId: number; readonly brokerEpoch: number };
  readonly brokers: () => BrokersImage;
  readonly partitions: () => Iterable<Partition>;
  readonly config: () => { readonly replicaLagTimeMaxMs: number };
}

interface Proposal {
  readonly partition: Partition;
  readonly proposedIsr: readonly IsrMember[];
  readonly leaderEpoch: number;
  readonly partitionEpoch: number;
}

/** Delay before retrying a failed request. Kafka uses the same value. */
const RETRY_MS = 50;
/** After these errors, the proposal stays pending until newer metadata resolves it. */
const awaitMetadataErrors: ReadonlySet<string> = new Set([
  "FENCED_LEADER_EPOCH",
  "INVALID_UPDATE_VERSION",
  "UNKNOWN_TOPIC_ID",
  "UNKNOWN_TOPIC_OR_PARTITION",
  "NEW_LEADER_ELECTED",
  "INVALID_REQUEST",
]);

/**
 * Proposes ISR changes to the controller for the partitions that this broker leads, like Kafka's
 * AlterPartitionManager. At most one request is in flight, and it batches all changed partitions.
 */
export class IsrChanges {
  readonly #options: IsrChangesOptions;
  readonly #changed = new Set<Partition>();
  #timer: Timer | undefined;
  #isProposing = false;
  #isClosed = false;

  constructor(options: IsrChangesOptions) {
    this.#options = options;
    this.#scheduleLagCheck();
  }

  /**
   * Schedules an ISR evaluation for a partition, for example because a follower may have caught up.
   */
  scheduleEvaluation(partition: Partition): void {
    if (this.#changed.size === 0) this.#options.clock.atEndOfTurn(() => void this.#propose());
    this.#changed.add(partition);
  }

  /** Schedules an ISR evaluation for every replicated partition that this broker leads. */
  evaluateAll(): void {
    for (const partition of this.#options.partitions()) {
      if (partition.isLeader && partition.inSync.hasFollowers) this.scheduleEvaluation(partition);
    }
  }

  close(): void {
    this.#isClosed = true;
    this.#timer?.cancel();
  }

  /** As in Kafka, checks for lagging followers twice per replica.lag.time.max.ms. */
  #scheduleLagCheck(): void {
    const { clock, config } = this.#options;
    this.#timer = scheduleExpiry(clock, config().replicaLagTimeMaxMs / 2, () => {
      this.evaluateAll();
      if (!this.#isClosed) this.#scheduleLagCheck();
    });
  }

  async #propose(): Promise<void> {
    if (this.#isProposing) return;
    this.#isProposing = true;
    let retries: readonly Proposal[] = [];
    while (this.#changed.size + retries.length > 0 && !this.#isClosed) {
      const changed = [...this.#changed];
      this.#changed.clear();
      const proposals = changed.flatMap((partition) => this.#createProposal(partition) ?? []);
      proposals.push(...retries.filter(isPending));
      retries = proposals.length === 0 ? [] : await this.#send(proposals);
    }
    this.#isProposing = false;
  }

  #createProposal(partition: Partition): Proposal | undefined {
    if (!partition.isLeader) return undefined;

    const { clock, identity, brokers, config } = this.#options;
    const image = brokers();
    const proposedIsr = partition.inSync.evaluate({
      nowMs: clock.monotonicMs(),
      highWatermark: partition.highWatermark,
      leaderEndOffset: partition.effectiveEndOffset,
      lagTimeMaxMs: config().replicaLagTimeMaxMs,
      leader: identity(),
      broker: (id) => {
        const broker = image.get(id);
        const isOnline = isActive(image, id) && !partition.lostReplicas.includes(id);
        return broker && { epoch: broker.epoch, isActive: isOnline };
      },
    });

    if (proposedIsr !== undefined) partition.inSync.setProposal(proposedIsr);
    partition.onIsrEvaluated();
    if (proposedIsr === undefined) return undefined;
    const { leaderEpoch, partitionEpoch } = partition;
    return { partition, proposedIsr, leaderEpoch, partitionEpoch };
  }

  /**
   * Sends the proposals, and returns those to retry. If the response is lost, the controller may
   * have added a replica and could elect it, so the high watermark keeps waiting for that replica.
   */
  async #send(proposals: readonly Proposal[]): Promise<readonly Proposal[]> {
    const { clock, controller, logger, identity } = this.#options;
    try {
      const response = await controller.request(controllerCalls.alterPartition, {
        ...identity(),
        topics: proposals.map(({ partition, proposedIsr, leaderEpoch, partitionEpoch }) => ({
          topicId: partition.topicId,
          partitions: [
            {
              partitionIndex: partition.index,
              leaderEpoch,
              partitionEpoch,
              newIsrWithEpochs: proposedIsr,
            },
          ],
        })),
      });

      if (response.errorCode !== codeOf("NONE")) throw new Error(errorByCode(response.errorCode));
      for (const [index, { partitions }] of response.topics.entries()) {
        this.#onResponse(proposals[index]!, partitions[0]!);
      }
      return [];
    } catch (error) {
      logger.debug(`Could not report the ISR change to the controller. ${messageOf(error)}`);
      if (!this.#isClosed) await clock.after(RETRY_MS);
      return proposals;
    }
  }

  #onResponse(proposal: Proposal, result: PartitionResult): void {
    if (!isPending(proposal)) return;
    const error = errorByCode(result.errorCode);
    if (error === "NONE") proposal.partition.onIsrChanged(result);
    else if (!awaitMetadataErrors.has(error)) proposal.partition.onIsrRejected();
  }
}

/** Returns whether a proposal is still current, and not superseded by newer metadata. */
function isPending({ partition, partitionEpoch }: Proposal): boolean {
  return partition.isLeader && partition.partitionEpoch === partitionEpoch;
}
