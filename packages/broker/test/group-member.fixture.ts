// Behaviour shared by simulated members of both group protocols. A member heartbeats, fetches and
// commits, and randomly pauses, crashes or leaves.
import { errorByCode, type ErrorName } from "@naru/protocol";
import { offsetCommitCall } from "@naru/protocol/messages/offset-commit";
import { offsetFetchCall } from "@naru/protocol/messages/offset-fetch";
import { GroupClient } from "./group-client.ts";
import {
  GROUP,
  HEARTBEAT_MS,
  SESSION_MS,
  type GroupWorld,
  type Owner,
} from "./group-world.fixture.ts";
import type { TestClient } from "./test-client.ts";

const REST_MS_MAX = 25_000;
/** Only this topic has records. */
const TOPIC = "orders";

/** A retriable failure. The member reconnects before it retries. */
export class RetriableError extends Error {}

export abstract class GroupMember implements Owner {
  readonly name: string;
  readonly world: GroupWorld;
  validUntilMs = 0;
  isGone = false;
  /** The owned partitions, as `<topic id>-<partition>`. */
  protected owned: ReadonlySet<string> = new Set();
  readonly #positions = new Map<string, number>();
  #client: TestClient | undefined;

  constructor(world: GroupWorld, name: string) {
    this.world = world;
    this.name = name;
    world.owners.add(this);
  }

  /** `epoch` is the generation id in the classic protocol, and the member epoch otherwise. */
  protected abstract readonly identity: { readonly memberId: string; readonly epoch: number };
  protected abstract beat(client: TestClient): Promise<void>;
  protected abstract leaveGroup(client: TestClient): Promise<void>;

  has(partition: string): boolean {
    return !this.isGone && this.owned.has(partition);
  }

  async run(): Promise<void> {
    const { world } = this;
    const random = world.random.fork(this.name);
    while (!world.isOver && !this.isGone) {
      try {
        const client = await this.#connected();
        await this.beat(client);
        await this.#read(client);
      } catch (error) {
        if (!isRetriable(error)) throw error;
        this.#client?.close();
        this.#client = undefined;
      }
      await world.sim.clock.after(HEARTBEAT_MS / 2 + random.integer(HEARTBEAT_MS));
      if (world.isCalm) continue;
      const roll = random.next();
      if (roll < 0.03) await world.sim.clock.after(random.integer(REST_MS_MAX));
      else if (roll < 0.05) this.die();
      else if (roll < 0.07) await this.#leave();
    }
  }

  /** Stops the member permanently, without leaving the group. */
  die(): void {
    this.isGone = true;
    this.world.owners.delete(this);
    this.#client?.close();
  }

  /**
   * Replaces the assignment. Removed partitions are revoked at once, before the member acknowledges
   * the revocation.
   */
  protected own(partitions: Iterable<string>, sentAtMs: number): void {
    const next = new Set(partitions);
    this.owned = next;
    for (const partition of this.#positions.keys()) {
      if (!next.has(partition)) this.#positions.delete(partition);
    }
    this.alive(sentAtMs);
  }

  protected alive(sentAtMs: number): void {
    this.validUntilMs = Math.max(this.validUntilMs, sentAtMs + SESSION_MS);
    this.world.claimed(this, this.owned);
  }

  protected giveUpAll(): void {
    this.owned = new Set();
    this.#positions.clear();
  }

  async #connected(): Promise<TestClient> {
    if (this.#client !== undefined) return this.#client;
    const client = await this.world.connect();
    const { error } = await this.world.withTimeout(
      new GroupClient(client.wire).findCoordinator(GROUP),
    );
    if (error !== "NONE") throw new RetriableError(error);
    this.#client = client;
    return client;
  }

  async #leave(): Promise<void> {
    try {
      const client = await this.#connected();
      this.giveUpAll();
      await this.leaveGroup(client);
    } catch (error) {
      if (!isRetriable(error)) throw error;
    }
    this.die();
  }

  /** Fetches from each owned partition, and commits the new position. */
  async #read(client: TestClient): Promise<void> {
    for (const name of this.owned) {
      const { topic, partition } = topicPartitionOf(this.world, name);
      if (topic !== TOPIC) continue;
      const { world } = this;
      const before = this.#positions.get(name) ?? (await this.#committedOffset(client, partition));
      const read = await world.withTimeout(client.fetch({ topic, partition }, before));
      if (read.error !== "NONE" || !this.owned.has(name)) continue;
      for (const value of read.records.values()) world.consumed.add(value);
      this.#positions.set(name, read.endOffset);
      if (read.endOffset === before) continue;
      const error = await this.#commit(client, name, read.endOffset);
      if (error === "NONE") world.committed(name, read.endOffset, this.name);
      else this.#positions.delete(name);
    }
  }

  async #commit(client: TestClient, name: string, committedOffset: number): Promise<ErrorName> {
    const { topic, partition: partitionIndex } = topicPartitionOf(this.world, name);
    const { memberId, epoch } = this.identity;
    const topics = [{ name: topic, partitions: [{ partitionIndex, committedOffset }] }];
    const request = { groupId: GROUP, memberId, generationIdOrMemberEpoch: epoch, topics };
    const response = await this.world.withTimeout(
      client.wire.call(offsetCommitCall, request as never, 9),
    );
    return errorByCode(response.topics[0]!.partitions[0]!.errorCode);
  }

  async #committedOffset(client: TestClient, partitionIndex: number): Promise<number> {
    const topics = [{ name: TOPIC, partitionIndexes: [partitionIndex] }];
    const request = { requireStable: true, groups: [{ groupId: GROUP, topics }] };
    const response = await this.world.withTimeout(
      client.wire.call(offsetFetchCall, request as never, 9),
    );
    const [group] = response.groups;
    if (group?.errorCode !== 0) throw new RetriableError("the offsets are not available yet");
    return Math.max(group.topics[0]!.partitions[0]!.committedOffset, 0);
  }
}

export function topicPartitionOf(
  { namesById }: GroupWorld,
  name: string,
): { readonly topic: string | undefined; readonly partition: number } {
  const at = name.lastIndexOf("-");
  return { topic: namesById.get(name.slice(0, at)), partition: Number(name.slice(at + 1)) };
}

function isRetriable(error: unknown): boolean {
  return (
    error instanceof Error && !(error instanceof RangeError || error.name === "AssertionError")
  );
}
