import type { Group } from "./group.ts";

/** The connection on which a request arrived. */
export interface MemberConnection {
  readonly connectionId: string;
  onDisconnected(callback: () => void): void;
}

/** Records which members use each open connection (`naru.group.remove.disconnected.members`). */
export class MemberConnections {
  /** Member ids by connection id and group id. */
  readonly #members = new Map<string, Map<string, Set<string>>>();
  readonly #onDisconnected: (groupId: string) => void;

  constructor(onDisconnected: (groupId: string) => void) {
    this.#onDisconnected = onDisconnected;
  }

  add(connection: MemberConnection, groupId: string, memberId: string): void {
    const { connectionId } = connection;
    const known = this.#members.get(connectionId);
    const groups = known ?? new Map<string, Set<string>>();
    groups.set(groupId, (groups.get(groupId) ?? new Set<string>()).add(memberId));
    if (known !== undefined) return;

    this.#members.set(connectionId, groups);
    connection.onDisconnected(() => {
      this.#members.delete(connectionId);
      for (const id of groups.keys()) this.#onDisconnected(id);
    });
  }

  has(groupId: string, memberId: string): boolean {
    return [...this.#members.values()].some((groups) => groups.get(groupId)?.has(memberId));
  }
}

/** Returns the ids of a group's members, including those that have not completed their join. */
export function memberIdsOf(group: Group | undefined): string[] {
  if (group === undefined) return [];
  return [...group.members.keys(), ...(group.type === "classic" ? group.pendingMembers : [])];
}
