import { EMPTY_BYTES } from "@naru/protocol";
import type { JoinGroupResponseDraft } from "@naru/protocol/messages/join-group";
import type { SyncGroupResponseDraft } from "@naru/protocol/messages/sync-group";
import type { ReplyTo } from "../../runtime/step.ts";

/** A member of a classic group. `protocols` are in its order of preference. */
export interface ClassicMember {
  readonly memberId: string;
  readonly groupInstanceId: string | null;
  readonly clientId: string;
  readonly clientHost: string;
  rebalanceTimeoutMs: number;
  sessionTimeoutMs: number;
  protocols: readonly ClassicProtocol[];
  assignment: Uint8Array;
  /** True until the member's first join completes. It sends no heartbeats until then. */
  isNew: boolean;
  awaitingJoin: ReplyTo<JoinGroupResponseDraft> | undefined;
  awaitingSync: ReplyTo<SyncGroupResponseDraft> | undefined;
}

export interface ClassicProtocol {
  readonly name: string;
  readonly metadata: Uint8Array;
}

/**
 * Returns a member's metadata for a protocol, or empty bytes if it does not support the protocol.
 */
export function metadataOf({ protocols }: ClassicMember, protocol: string | null): Uint8Array {
  return protocols.find(({ name }) => name === protocol)?.metadata ?? EMPTY_BYTES;
}

/** Returns whether a member has exactly these protocols and metadata. */
export function hasProtocols(
  { protocols }: Pick<ClassicMember, "protocols">,
  others: readonly ClassicProtocol[],
): boolean {
  return (
    protocols.length === others.length &&
    protocols.every(({ name, metadata }, index) => {
      const other = others[index]!;
      return name === other.name && Buffer.compare(metadata, other.metadata) === 0;
    })
  );
}
