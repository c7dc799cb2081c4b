import type { Consumer, GroupMetadata } from "@naru/client";
import {
  describeConsumerGroup,
  ErrorReporter,
  LISTENER_ID_PREFIX,
  LISTENER_TOPIC,
  readerBehind,
  type Cluster,
} from "@naru/client/parts";
import { errorByCode, ProtocolError } from "@naru/protocol";
import { describeGroupsCall } from "@naru/protocol/messages/describe-groups";
import type { Logger } from "@naru/runtime";

/** A static member can be replaced by another client without a new generation. */
const EXPIRY_MS = 30_000;
const RETRY_MS = 500;

/** Finds out, on demand, whether the group has a member that is not a listener. */
export class OtherClients {
  readonly #cluster: Cluster;
  readonly #consumer: Consumer;
  readonly #errors: ErrorReporter;
  #last: { generationId: number; expiresAtMs: number; isPresent: boolean | undefined } | undefined;
  #request: Promise<void> | undefined;

  constructor(cluster: Cluster, consumer: Consumer, logger: Logger) {
    this.#cluster = cluster;
    this.#consumer = consumer;
    const subject = "listener: no key is isolated until the group can be described";
    this.#errors = new ErrorReporter(logger, subject, cluster.runtime.clock);
  }

  /** Whether a recent description of the group had such a member. Undefined without one. */
  get isPresent(): boolean | undefined {
    return this.#isCurrent ? this.#last!.isPresent : undefined;
  }

  get #isCurrent(): boolean {
    if (this.#last?.generationId !== this.#consumer.groupMetadata().generationId) return false;
    return this.#cluster.runtime.clock.monotonicMs() < this.#last.expiresAtMs;
  }

  /** Returns whether there are known to be none. Calls `retry` if a request then shows that. */
  areAbsent(retry: () => void): boolean {
    if (this.#isCurrent) return this.isPresent === false;

    this.#request ??= this.#update(this.#consumer.groupMetadata());
    void this.#request.then(() => this.isPresent === false && retry());
    return false;
  }

  async #update({ groupId, generationId }: GroupMetadata): Promise<void> {
    let isPresent: boolean | undefined;
    try {
      isPresent = await this.#describe(groupId);
      this.#errors.recovered();
    } catch (error) {
      if (!readerBehind(this.#consumer).isClosed) this.#errors.failed(error);
    }

    const validMs = isPresent === undefined ? RETRY_MS : EXPIRY_MS;
    const expiresAtMs = this.#cluster.runtime.clock.monotonicMs() + validMs;
    this.#last = { generationId, expiresAtMs, isPresent };
    this.#request = undefined;
  }

  /** Returns undefined during a classic rebalance, when the subscriptions are not reported. */
  #describe(groupId: string): Promise<boolean | undefined> {
    const cluster = this.#cluster;
    return cluster.coordinators.with({ type: "group", id: groupId }, async (coordinator) => {
      if (readerBehind(this.#consumer).settings.groupProtocol === "consumer") {
        const group = await describeConsumerGroup(cluster, { groupId, coordinator });
        return group?.members.some(
          (each) => each.isClassic || !each.memberId.startsWith(LISTENER_ID_PREFIX),
        );
      }

      const { groups } = await cluster.requestNode(coordinator.nodeId, describeGroupsCall, {
        groups: [groupId],
      });
      const { errorCode, groupState, members } = groups[0]!;
      // The group uses the consumer protocol, which hides the marks of its classic members.
      if (groupState === "Dead") return true;
      if (errorCode !== 0) throw new ProtocolError(errorByCode(errorCode));
      if (groupState !== "Stable") return undefined;
      return members.some(
        ({ memberMetadata }) => !Buffer.from(memberMetadata).includes(LISTENER_TOPIC),
      );
    });
  }
}
