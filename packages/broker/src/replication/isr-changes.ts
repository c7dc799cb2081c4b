import { codeOf, errorByCode } from "@naru/protocol";
import type { AlterPartitionResponsePartitionData as Answer } from "@naru/protocol/messages/alter-partition";
import { messageOf, scheduleExpiry, type Clock, type Logger, type Timer } from "@naru/runtime";
import { controllerCalls } from "../controller/controller-calls.ts";
import type { ControllerChannel } from "../controller/controller-channel.ts";
import { isActive, type BrokersImage } from "../metadata/brokers-image.ts";
import type { WantedReplica } from "../partition/in-sync-replicas.ts";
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

interface Asked {
  readonly partition: Partition;
  readonly wanted: readonly WantedReplica[];
  readonly leaderEpoch: number;
  readonly partitionEpoch: number;
}

/** How long a request that did not reach the controller waits. Kafka's constant. */
const RETRY_MS = 50;
/** The controller has newer metadata, or will have: what is right comes with it. */
const metadataFollows: ReadonlySet<string> = new Set([
  "FENCED_LEADER_EPOCH",
  "INVALID_UPDATE_VERSION",
  "UNKNOWN_TOPIC_ID",
  "UNKNOWN_TOPIC_OR_PARTITION",
  "NEW_LEADER_ELECTED",
  "INVALID_REQUEST",
]);

/**
 * Tells the controller who is in sync with the partitions that this broker leads: Kafka's
 * AlterPartitionManager. One request is under way, with all partitions that have changed.
 */
export class IsrChanges {
  readonly #options: IsrChangesOptions;
  readonly #changed = new Set<Partition>();
  #timer: Timer | undefined;
  #isAsking = false;
  #isClosed = false;

  constructor(options: IsrChangesOptions) {
    this.#options = options;
    this.#lookLater();
  }

  /** A follower has caught up, maybe. */
  mayGrow(partition: Partition): void {
    if (this.#changed.size === 0) this.#options.clock.atEndOfTurn(() => void this.#ask());
    this.#changed.add(partition);
  }

  /** Looks at all partitions that this broker leads. */
  lookAtAll(): void {
    for (const partition of this.#options.partitions()) {
      if (partition.isLeader && !partition.inSync.isAlone) this.mayGrow(partition);
    }
  }

  close(): void {
    this.#isClosed = true;
    this.#timer?.cancel();
  }

  /** As in Kafka, who lags is looked for twice in the time that a replica may lag. */
  #lookLater(): void {
    const { clock, config } = this.#options;
    this.#timer = scheduleExpiry(clock, config().replicaLagTimeMaxMs / 2, () => {
      this.lookAtAll();
      if (!this.#isClosed) this.#lookLater();
    });
  }

  async #ask(): Promise<void> {
    if (this.#isAsking) return;
    this.#isAsking = true;
    let unanswered: readonly Asked[] = [];
    while (this.#changed.size + unanswered.length > 0 && !this.#isClosed) {
      const changed = [...this.#changed];
      this.#changed.clear();
      const asked = changed.flatMap((partition) => this.#changeOf(partition) ?? []);
      asked.push(...unanswered.filter(isOpen));
      unanswered = asked.length === 0 ? [] : await this.#send(asked);
    }
    this.#isAsking = false;
  }

  #changeOf(partition: Partition): Asked | undefined {
    if (!partition.isLeader) return undefined;
    const { clock, identity, brokers, config } = this.#options;
    const image = brokers();
    const wanted = partition.inSync.change({
      nowMs: clock.monotonicMs(),
      highWatermark: partition.highWatermark,
      leaderEndOffset: partition.countedEndOffset,
      lagTimeMaxMs: config().replicaLagTimeMaxMs,
      own: identity(),
      broker: (id) => {
        const broker = image.get(id);
        const isOnline = isActive(image, id) && !partition.lostReplicas.includes(id);
        return broker && { epoch: broker.epoch, isActive: isOnline };
      },
    });
    if (wanted !== undefined) partition.inSync.asked(wanted);
    partition.followersJudged();
    if (wanted === undefined) return undefined;
    const { leaderEpoch, partitionEpoch } = partition;
    return { partition, wanted, leaderEpoch, partitionEpoch };
  }

  /**
   * Returns the changes that must be sent again. Without an answer the controller may have let a
   * replica in, and may elect it: the high watermark goes on waiting for that replica.
   */
  async #send(asked: readonly Asked[]): Promise<readonly Asked[]> {
    const { clock, controller, logger, identity } = this.#options;
    try {
      const response = await controller.request(controllerCalls.alterPartition, {
        ...identity(),
        topics: asked.map(({ partition, wanted, leaderEpoch, partitionEpoch }) => ({
          topicId: partition.topicId,
          partitions: [
            {
              partitionIndex: partition.index,
              leaderEpoch,
              partitionEpoch,
              newIsrWithEpochs: wanted,
            },
          ],
        })),
      });
      if (response.errorCode !== codeOf("NONE")) throw new Error(errorByCode(response.errorCode));
      for (const [index, { partitions }] of response.topics.entries()) {
        this.#answered(asked[index]!, partitions[0]!);
      }
      return [];
    } catch (error) {
      logger.debug(`Could not report the ISR change to the controller. ${messageOf(error)}`);
      if (!this.#isClosed) await clock.after(RETRY_MS);
      return asked;
    }
  }

  #answered(asked: Asked, answer: Answer): void {
    if (!isOpen(asked)) return;
    const error = errorByCode(answer.errorCode);
    if (error === "NONE") asked.partition.isrChanged(answer);
    else if (!metadataFollows.has(error)) asked.partition.isrRefused();
  }
}

/** Whether no newer metadata has settled the change. */
function isOpen({ partition, partitionEpoch }: Asked): boolean {
  return partition.isLeader && partition.partitionEpoch === partitionEpoch;
}
