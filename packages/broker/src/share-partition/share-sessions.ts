import type { ErrorName } from "@naru/protocol";

/** The share session epoch that opens a session. */
export const OPEN_EPOCH = 0;
/** The share session epoch that closes a session. */
export const CLOSE_EPOCH = -1;
const EPOCH_MAX = 2 ** 31 - 1;

/** A member of a share group. */
export interface ShareMember {
  readonly groupId: string;
  readonly memberId: string;
}

/** A partition that a share session fetches. */
export interface SessionPartition {
  readonly topicId: string;
  readonly index: number;
  /** Whether the session has not fetched the partition yet. */
  isNew: boolean;
  /** The error in the last response. */
  lastError: ErrorName;
}

/** A member's share session on this broker. */
export interface ShareSession extends ShareMember {
  readonly connectionId: string;
  /** Keyed by `<topic id>:<index>`. */
  readonly partitions: Map<string, SessionPartition>;
  nextEpoch: number;
  fetchCount: number;
  /** The ShareFetch request in progress. */
  fetch: { finish(): void } | undefined;
}

/** The connection that a session is bound to. */
interface SessionConnection {
  readonly connectionId: string;
  onDisconnected(callback: () => void): void;
}

interface ShareSessionsOptions {
  /** `group.share.max.share.sessions`. */
  readonly sessionsMax: number;
  onClosed(member: ShareMember): void;
}

/** The share sessions of a broker. A session ends with the connection that opened it. */
export class ShareSessions {
  /** The number of sessions that ended because their connection closed. */
  evictionCount = 0;
  readonly #options: ShareSessionsOptions;
  readonly #byGroup = new Map<string, Map<string, ShareSession>>();
  readonly #byConnection = new Map<string, Set<ShareSession>>();
  #size = 0;

  constructor(options: ShareSessionsOptions) {
    this.#options = options;
  }

  all(): ShareSession[] {
    return [...this.#byGroup.values()].flatMap((members) => [...members.values()]);
  }

  hasGroup(groupId: string): boolean {
    return this.#byGroup.has(groupId);
  }

  /** Opens a session. A member that replaces its session keeps its acquired records. */
  open(
    { groupId, memberId }: ShareMember,
    connection: SessionConnection,
  ): ShareSession | ErrorName {
    const replaced = this.#find({ groupId, memberId });
    if (replaced !== undefined) this.#remove(replaced);
    if (this.#size >= this.#options.sessionsMax) return "SHARE_SESSION_LIMIT_REACHED";

    const session: ShareSession = {
      groupId,
      memberId,
      connectionId: connection.connectionId,
      partitions: new Map(),
      nextEpoch: 1,
      fetchCount: 0,
      fetch: undefined,
    };

    const members = this.#byGroup.get(groupId) ?? new Map<string, ShareSession>();
    this.#byGroup.set(groupId, members.set(memberId, session));
    this.#size += 1;
    this.#bind(session, connection);
    return session;
  }

  /** Checks the epoch of a request in an existing session, and advances it. */
  resume(member: ShareMember, epoch: number): ShareSession | ErrorName {
    if (epoch === OPEN_EPOCH) return "INVALID_SHARE_SESSION_EPOCH";
    const session = this.#find(member);
    if (session === undefined) return "SHARE_SESSION_NOT_FOUND";
    if (epoch === CLOSE_EPOCH) return session;
    if (epoch !== session.nextEpoch) return "INVALID_SHARE_SESSION_EPOCH";
    session.nextEpoch = epoch === EPOCH_MAX ? 1 : epoch + 1;
    return session;
  }

  /** Ends a session, which releases the member's records. */
  close(session: ShareSession): void {
    if (this.#find(session) !== session) return;
    this.#remove(session);
    this.#options.onClosed(session);
  }

  #find({ groupId, memberId }: ShareMember): ShareSession | undefined {
    return this.#byGroup.get(groupId)?.get(memberId);
  }

  #bind(session: ShareSession, connection: SessionConnection): void {
    const { connectionId } = session;
    if (this.#byConnection.get(connectionId)?.add(session) !== undefined) return;
    const sessions = new Set([session]);
    this.#byConnection.set(connectionId, sessions);
    connection.onDisconnected(() => {
      this.evictionCount += sessions.size;
      for (const each of sessions) this.close(each);
      this.#byConnection.delete(connectionId);
    });
  }

  #remove(session: ShareSession): void {
    const members = this.#byGroup.get(session.groupId)!;
    members.delete(session.memberId);
    if (members.size === 0) this.#byGroup.delete(session.groupId);
    this.#byConnection.get(session.connectionId)?.delete(session);
    this.#size -= 1;
    session.fetch?.finish();
  }
}
