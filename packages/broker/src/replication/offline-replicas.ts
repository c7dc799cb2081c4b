import { codeOf, errorByCode } from "@naru/protocol";
import { isErrorNamed, messageOf, type Clock, type Logger, type Timer } from "@naru/runtime";
import { controllerCalls } from "../controller/controller-calls.ts";
import type { ControllerChannel } from "../controller/controller-channel.ts";
import { RESERVE_REACHED } from "../log/disk-reserve.ts";
import { isActive } from "../metadata/brokers-image.ts";
import { changedPartitions, type MetadataDelta } from "../metadata/metadata-delta.ts";
import type { MetadataImage } from "../metadata/metadata-image.ts";
import {
  LOST_DIRECTORY,
  lostReplicas,
  NO_LEADER,
  type PartitionImage,
} from "../metadata/partition-image.ts";
import type { Partition } from "../partition/partition.ts";
import type { Replicas } from "../partition/replicas.ts";
import { assignDirectory, type ReplicaId } from "./assign-directory.ts";
import { requestLogEnd, type BrokerRequests } from "./log-ends.ts";
import {
  stepAfterComparison,
  isRebuilt,
  needsReview,
  offlineStep,
  type OfflineStep,
} from "./offline-rules.ts";

const REVIEW_INTERVAL_MS = 1_000;
/** Gives an intact replica that has never had a record the time to be elected. */
const EMPTIED_WARNING_DELAY_MS = 5_000;
const UNCLEAN_ELECTION = 1;

export interface OfflineReplicasOptions {
  readonly clock: Clock;
  readonly logger: Logger;
  readonly controller: Pick<ControllerChannel, "request">;
  readonly otherBrokers: BrokerRequests;
  readonly replicas: Replicas;
  readonly directoryId: string;
  readonly identity: () => { readonly brokerId: number; readonly brokerEpoch: number };
  /** The metadata that the replicas have applied. */
  readonly image: () => MetadataImage;
  readonly topicConfig: (name: string) => {
    readonly minInsyncReplicas: number;
    readonly uncleanLeaderElectionEnable: boolean;
  };
  /** Returns whether a log is marked as having lost its records. */
  readonly isEmptied: (replica: ReplicaId) => boolean;
  /** Resolves to whether the disk reserve is free and a test write succeeds. */
  readonly probeDisk: () => Promise<boolean>;
}

/** A partition with an offline replica on any broker, or without a leader since a rebuild. */
interface WatchedPartition extends ReplicaId {
  /** The partition epoch in which this broker's replica resigned. */
  resignedEpoch?: number | undefined;
  /** Whether it resigned at the disk reserve, where it can still serve reads and copy markers. */
  isAtReserve?: boolean;
  /** When an emptied replica started to wait for an operator. */
  waitingSinceMs?: number;
  /** The last logged warning, kept to avoid repeating it. */
  problem?: string;
}

/**
 * Takes this broker's replicas offline and back online, following the rules in offline-rules.ts.
 */
export class OfflineReplicas {
  readonly #options: OfflineReplicasOptions;
  readonly #watched = new Map<string, WatchedPartition>();
  #timer: Timer | undefined;
  #isReviewing = false;
  #isReviewRequested = false;
  #isDiskWritable = true;
  #isProbing = false;
  #hasLoggedHang = false;
  #isClosed = false;

  constructor(options: OfflineReplicasOptions) {
    this.#options = options;
  }

  /** Must be called after each metadata update. */
  onMetadataUpdate(delta: MetadataDelta): void {
    const { brokerId } = this.#options.identity();
    for (const { topic, partition, after } of changedPartitions(delta)) {
      if (!after.replicas.includes(brokerId) || !needsReview(after)) continue;
      this.#watch({ topic: topic.name, topicId: topic.id, partition });
    }
    void this.#review();
  }

  /** Leaves the ISR and gives up leadership, if enough other replicas remain in sync. */
  resign(replica: ReplicaId, reason: string): void {
    const partition = this.#imageOf(replica);
    const isAtReserve = reason === RESERVE_REACHED;
    if (partition === undefined || !this.#canLeaveIsr({ ...replica, isAtReserve }, partition))
      return;

    const watched = this.#watch(replica);
    if (watched.resignedEpoch === partition.partitionEpoch) return;
    watched.resignedEpoch = partition.partitionEpoch;
    watched.isAtReserve = isAtReserve;
    this.#isDiskWritable = false;
    this.#warn(
      watched,
      `${reason}. This replica leaves the ISR so that the other replicas can continue. ` +
        "It catches up when the disk accepts writes again.",
    );
    // If the request fails, the next failed write retries it.
    this.#assign(LOST_DIRECTORY, [replica]).catch(() => (watched.resignedEpoch = -1));
    this.#reviewLater();
  }

  /** Takes every replica offline that its partition can spare. Call it while the disk hangs. */
  resignAll(reason: string): void {
    const { image, logger } = this.#options;
    const resigning: WatchedPartition[] = [];
    for (const { name: topic, id: topicId, partitions } of image().topics.all()) {
      for (const [index, partition] of partitions) {
        const replica = { topic, topicId, partition: index };
        if (!this.#canGoOffline(replica, partition)) continue;

        const watched = this.#watch(replica);
        if (watched.resignedEpoch === partition.partitionEpoch) continue;
        watched.resignedEpoch = partition.partitionEpoch;
        watched.isAtReserve = false;
        resigning.push(watched);
      }
    }

    if (!this.#hasLoggedHang) {
      logger.warn(
        `This broker's disk hangs: ${reason}. Its replicas leave their ISRs wherever other ` +
          "replicas can continue, and catch up when the disk responds again. Check the disk.",
      );
    }
    this.#hasLoggedHang = true;
    this.#isDiskWritable = false;

    // If the request fails, the next call retries it.
    this.#assign(LOST_DIRECTORY, resigning).catch(() => {
      for (const watched of resigning) watched.resignedEpoch = -1;
    });
    this.#reviewLater();
  }

  close(): void {
    this.#isClosed = true;
    this.#timer?.cancel();
  }

  /** A replica outside the ISR goes offline too, or it could rejoin an idle partition. */
  #canGoOffline(replica: ReplicaId, partition: PartitionImage): boolean {
    const { brokerId } = this.#options.identity();
    const { leader, replicas, isr } = partition;
    if (isr.includes(brokerId)) return this.#canLeaveIsr(replica, partition);

    const isOnline = replicas.includes(brokerId) && !lostReplicas(partition).includes(brokerId);
    return isOnline && leader !== NO_LEADER;
  }

  #canLeaveIsr({ topic, isAtReserve }: WatchedPartition, { leader, isr }: PartitionImage): boolean {
    const { identity, topicConfig } = this.#options;
    const { brokerId } = identity();
    if (this.#isClosed || !isr.includes(brokerId)) return false;

    // Below min.insync.replicas, the high watermark stops and no transaction can end. That is
    // better only than a leader that cannot write at all.
    const mustResign = leader === brokerId && isAtReserve !== true;
    return isr.length > (mustResign ? 1 : topicConfig(topic).minInsyncReplicas);
  }

  #watch(replica: ReplicaId): WatchedPartition {
    const key = `${replica.topicId} ${replica.partition}`;
    const watched = this.#watched.get(key) ?? { ...replica };
    this.#watched.set(key, watched);
    return watched;
  }

  #imageOf({ topicId, partition }: ReplicaId): PartitionImage | undefined {
    const { image, identity } = this.#options;
    const found = image().topics.byId(topicId)?.partitions.get(partition);
    return found?.replicas.includes(identity().brokerId) === true ? found : undefined;
  }

  async #review(): Promise<void> {
    this.#isReviewRequested = true;
    if (this.#isReviewing) return;
    this.#isReviewing = true;
    while (this.#isReviewRequested && !this.#isClosed) {
      this.#isReviewRequested = false;
      for (const [key, each] of this.#watched) if (this.#isSettled(each)) this.#watched.delete(key);
      if (this.#watched.size === 0) break;
      // The next review retries a failed request.
      await this.#runSteps([...this.#watched.values()]).catch((error: unknown) =>
        this.#options.logger.debug(`Offline replicas could not be updated. ${messageOf(error)}`),
      );
    }
    this.#isReviewing = false;
    this.#reviewLater();
  }

  #isSettled(watched: WatchedPartition): boolean {
    const partition = this.#imageOf(watched);
    if (partition === undefined) return true;
    const isResigning = watched.resignedEpoch !== undefined && !this.#isDiskWritable;
    return !isResigning && !needsReview(partition);
  }

  #reviewLater(): void {
    const isIdle = this.#watched.size === 0 && !this.#hasLoggedHang;
    if (this.#timer !== undefined || isIdle || this.#isClosed) return;
    this.#timer = this.#options.clock.schedule(REVIEW_INTERVAL_MS, () => {
      this.#timer = undefined;
      void this.#probeDisk();
      void this.#review();
    });
  }

  async #probeDisk(): Promise<void> {
    if (this.#isDiskWritable || this.#isProbing) return;
    this.#isProbing = true;
    this.#isDiskWritable = await this.#options.probeDisk();
    this.#isProbing = false;
    if (!this.#isDiskWritable) return;

    if (this.#hasLoggedHang) this.#options.logger.info("The disk responds again.");
    this.#hasLoggedHang = false;
    await this.#review();
  }

  async #runSteps(watched: readonly WatchedPartition[]): Promise<void> {
    const steps = await Promise.all(watched.map((each) => this.#stepOf(each)));
    if (this.#isClosed) return;
    const partitionsWithStep = (step: OfflineStep): WatchedPartition[] =>
      watched.filter((_, at) => steps[at] === step);
    const online = partitionsWithStep("go-online");
    const leaderless = online.filter((each) => this.#imageOf(each)?.leader === -1);
    await this.#assign(this.#options.directoryId, online);
    // Kafka's controller elects based on the directories before the request, so send it again.
    await this.#assign(this.#options.directoryId, leaderless);
    await this.#assign(LOST_DIRECTORY, partitionsWithStep("go-offline"));
    await this.#elect(partitionsWithStep("elect"));
  }

  async #stepOf(watched: WatchedPartition): Promise<OfflineStep> {
    const partition = this.#imageOf(watched)!;
    const localReplica = this.#options.replicas.byId(watched.topicId, watched.partition);
    // The log is not open yet, or the replica has not applied this metadata.
    if (localReplica?.leaderEpoch !== partition.leaderEpoch) return "wait";

    const isNeeded =
      partition.isr.length < this.#options.topicConfig(localReplica.topic).minInsyncReplicas;
    const step = offlineStep(partition, {
      brokerId: this.#options.identity().brokerId,
      hasResigned: watched.resignedEpoch !== undefined,
      isDiskWritable: this.#isDiskWritable || (isNeeded && watched.isAtReserve === true),
    });
    if (step !== "compare") return step;

    try {
      const next = await this.#compareLogs(localReplica, partition);
      if (!this.#needsOperator(localReplica, partition, next)) return next;

      this.#warnEmptied(watched);
      return "wait";
    } catch (error) {
      const isLagging =
        isErrorNamed(error, "ProtocolError") && /LEADER_EPOCH/.test(messageOf(error));
      if (!isLagging) this.#warnLeaderless(watched, partition, messageOf(error));
      return "wait";
    }
  }

  /** Returns whether a step would make an emptied replica the leader without an operator. */
  #needsOperator(localReplica: Partition, partition: PartitionImage, step: OfflineStep): boolean {
    const { topicConfig, isEmptied } = this.#options;
    const { topic, topicId, index, log } = localReplica;
    // A sole replica goes online, because Kafka's controller lets no operator elect an offline one.
    const mayLead = step === "elect" || (step === "go-online" && partition.replicas.length > 1);
    if (!mayLead || topicConfig(topic).uncleanLeaderElectionEnable) return false;

    return log.sizeBytes === 0 && isEmptied({ topic, topicId, partition: index });
  }

  async #compareLogs(localReplica: Partition, partition: PartitionImage): Promise<OfflineStep> {
    const { identity, image, otherBrokers, topicConfig } = this.#options;
    const { brokerId } = identity();
    const { brokers } = image();
    if (!isActive(brokers, brokerId)) return "wait";

    const absent = partition.replicas.filter((id) => brokers.has(id) && !isActive(brokers, id));
    const mayIgnoreAbsent =
      topicConfig(localReplica.topic).uncleanLeaderElectionEnable && !isRebuilt(partition);
    if (absent.length > 0 && !mayIgnoreAbsent) {
      throw new Error(`Start broker ${absent.join(" and ")}, which may have more records.`);
    }

    const offset = localReplica.log.logEndOffset;
    const ownEnd = { brokerId, offset, epoch: localReplica.log.epochAt(offset - 1) };
    const ends = partition.replicas
      .filter((id) => isActive(brokers, id))
      .map(async (id) =>
        id === brokerId ? ownEnd : await requestLogEnd(otherBrokers, id, localReplica),
      );
    return stepAfterComparison(partition, brokerId, await Promise.all(ends));
  }

  async #elect(watched: readonly WatchedPartition[]): Promise<void> {
    if (watched.length === 0) return;
    const response = await this.#options.controller.request(controllerCalls.electLeaders, {
      electionType: UNCLEAN_ELECTION,
      topicPartitions: watched.map(({ topic, partition }) => ({ topic, partitions: [partition] })),
    });
    if (response.errorCode !== codeOf("CLUSTER_AUTHORIZATION_FAILED")) return;
    const problem =
      `this replica is the most complete one, but its election failed with ${errorByCode(response.errorCode)}. ` +
      "Grant the brokers ALTER on the cluster.";
    for (const each of watched) this.#warn(each, problem);
  }

  #assign(id: string, replicas: readonly ReplicaId[]): Promise<void> {
    return assignDirectory(this.#options.controller, this.#options.identity(), { id, replicas });
  }

  #warnEmptied(watched: WatchedPartition): void {
    const nowMs = this.#options.clock.monotonicMs();
    watched.waitingSinceMs ??= nowMs;
    if (nowMs - watched.waitingSinceMs < EMPTIED_WARNING_DELAY_MS) return;

    this.#warn(
      watched,
      "no leader since the quorum was rebuilt, because this replica lost its log and no other has records. Restore a backup " +
        "of a node that had the log. To continue with an empty partition, set unclean.leader.election.enable=true on the topic.",
    );
  }

  #warnLeaderless(watched: WatchedPartition, partition: PartitionImage, reason: string): void {
    if (isRebuilt(partition)) {
      const problem =
        "no leader since the quorum was rebuilt, because the logs cannot be compared yet.";
      return this.#warn(watched, `${problem} ${reason}`);
    }
    this.#warn(
      watched,
      `no leader, because the replica on broker ${lostReplicas(partition).join(" and ")} is offline ` +
        `and no other is known to be complete. The logs cannot be compared yet. ${reason} ` +
        "To elect an available replica and accept the loss of records, set unclean.leader.election.enable=true on the topic.",
    );
  }

  #warn(watched: WatchedPartition, problem: string): void {
    if (problem === watched.problem || this.#isClosed) return;
    watched.problem = problem;
    this.#options.logger.warn(`${watched.topic}-${watched.partition}: ${problem}`);
  }
}
