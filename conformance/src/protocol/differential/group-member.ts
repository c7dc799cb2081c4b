import { WireConnection } from "@naru/harness/wire/connection";
import type { BrokerSide } from "./broker-side.ts";

export interface OwnedTopic {
  readonly topicId: string;
  readonly partitions: readonly number[];
}

/** A member's state according to the latest response from one broker. */
export interface MemberState {
  memberId: string;
  /** Member epoch or generation. */
  epoch: number;
  owned: readonly OwnedTopic[];
}

/** A member of either protocol that exists on both brokers. */
export class GroupMember {
  readonly groupId: string;
  readonly instanceId: string | null;
  protocol: "consumer" | "classic";
  readonly #states = new Map<BrokerSide["name"], MemberState>();
  readonly #connections = new Map<BrokerSide["name"], WireConnection>();

  constructor(options: {
    readonly groupId: string;
    readonly memberId: string;
    readonly instanceId: string | null;
    readonly protocol: "consumer" | "classic";
  }) {
    this.groupId = options.groupId;
    this.instanceId = options.instanceId;
    this.protocol = options.protocol;
    for (const name of ["naru", "kafka"] as const) {
      this.#states.set(name, { memberId: options.memberId, epoch: 0, owned: [] });
    }
  }

  state({ name }: Pick<BrokerSide, "name">): MemberState {
    return this.#states.get(name)!;
  }

  /** Returns a dedicated connection, because a classic member's requests can block. */
  async connection(side: BrokerSide): Promise<WireConnection> {
    let connection = this.#connections.get(side.name);
    if (connection === undefined || connection.isClosed) {
      connection = await WireConnection.open(side.broker);
      this.#connections.set(side.name, connection);
    }
    return connection;
  }

  close(): void {
    for (const connection of this.#connections.values()) connection[Symbol.dispose]();
    this.#connections.clear();
  }
}
