import type { Admin } from "@naru/client";
import type { NamespacedCluster, Placement } from "@naru/harness/network/namespaced-cluster";
import { GroupHistory } from "./history.ts";
import { INPUT, type Member, type MemberOptions, type ReaderOptions } from "./members.ts";

/**
 * The first member refreshes its metadata during the fault, and follows the new leader. The second
 * has the default age, so it can still have the old leader when it takes over.
 */
export const METADATA_MAX_AGE_MS = { first: 10_000, second: 300_000 } as const;

export type Role = keyof typeof METADATA_MAX_AGE_MS;

export interface GroupOptions extends ReaderOptions {
  readonly client: "consumer" | "listener" | "copier" | "java";
  readonly groupProtocol: MemberOptions["groupProtocol"];
  /** The host of the group's coordinator, and of its members' transaction coordinators. */
  readonly coordinator: Placement;
  readonly startMember: (options: MemberOptions) => Member;
}

/** A group whose first member hands the input partition over to its second. */
export class HandoverGroup {
  readonly id: string;
  readonly options: GroupOptions;
  readonly history = new GroupHistory();
  readonly members: Partial<Record<Role, Member>> = {};
  /** The time of the second member's first record, from `performance.now()`. */
  takeoverTimeMs: number | undefined;
  readonly #cluster: NamespacedCluster;

  private constructor(cluster: NamespacedCluster, id: string, options: GroupOptions) {
    this.#cluster = cluster;
    this.id = id;
    this.options = options;
  }

  static async create(cluster: NamespacedCluster, options: GroupOptions): Promise<HandoverGroup> {
    const { client, groupProtocol, coordinator } = options;
    const id = await cluster.findId(`${client}-${groupProtocol}`, "group", coordinator);
    return new HandoverGroup(cluster, id, options);
  }

  get label(): string {
    const { client, groupProtocol, coordinator } = this.options;
    return `${client}, ${groupProtocol} protocol, coordinator on the ${coordinator}`;
  }

  /** The value of the most recent record. Values increase in the order of sending. */
  get lastValue(): number {
    return Number(this.history.deliveries.at(-1)?.value ?? 0);
  }

  async start(role: Role): Promise<void> {
    const { groupProtocol, coordinator, startMember, metadataCrossCheck, trace } = this.options;
    // The range assignor sorts members by client id, so the first member keeps the partition.
    const clientId = `${this.id}-${role}`;

    this.members[role] = startMember({
      bootstrapServers: this.#cluster.bootstrap,
      clientId,
      groupId: this.id,
      groupProtocol,
      metadataMaxAgeMs: METADATA_MAX_AGE_MS[role],
      metadataCrossCheck,
      transactionalId: await this.#cluster.findId(clientId, "transaction", coordinator),
      onRecord: (delivery) => {
        if (role === "second") this.takeoverTimeMs ??= performance.now();
        this.history.onRecord(delivery);
      },
      onLog: (line) => {
        trace(`${clientId}: ${line}`);
        this.history.onLog(line);
      },
      onError: (error) => this.history.onError(error),
    });
  }

  /** Closes the first member, and records the offset that the group has then committed. */
  async handOver(admin: Admin): Promise<void> {
    await this.#close("first");

    const offsets = await admin.listConsumerGroupOffsets(this.id);
    this.history.committedOffset = offsets.find(({ topic }) => topic === INPUT.topic)!.offset;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all([this.#close("first"), this.#close("second")]);
  }

  async #close(role: Role): Promise<void> {
    const member = this.members[role];
    delete this.members[role];
    await member?.close().catch((error: unknown) => this.history.onError(error));
  }
}
