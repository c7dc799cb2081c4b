import { DataFolderError } from "../data-directory/data-directory-error.ts";
import type { VoterEndpoint } from "../data-directory/format-directory.ts";
import { readKraftVersion, readKraftVoters } from "./control-records.ts";
import type { MetadataBatch } from "./metadata-batch.ts";
import type { QuorumState } from "./quorum-state.ts";
import type { Quorum } from "./snapshot-file.ts";

/** The quorum configuration found in the log and its snapshots. */
export interface StoredQuorum extends Quorum {
  /**
   * Whether the voters are in the log itself, and not only in the bootstrap snapshot at offset 0.
   */
  readonly isInLog: boolean;
}

/** With kraft.version 0 the log has no quorum records. The voters are in each node's config. */
export const noQuorum: StoredQuorum = { kraftVersion: 0, voters: undefined, isInLog: false };

/** Applies a batch's control records to the quorum. Data batches leave it unchanged. */
export function quorumAfter(
  quorum: StoredQuorum,
  batch: MetadataBatch,
  { isInLog }: { readonly isInLog: boolean },
): StoredQuorum {
  let updatedQuorum = quorum;
  batch.controlTypes?.forEach((type, index) => {
    const value = batch.values[index]!;
    if (type === "KRAFT_VERSION") {
      updatedQuorum = { ...updatedQuorum, kraftVersion: readKraftVersion(value) };
    } else if (type === "KRAFT_VOTERS") {
      updatedQuorum = { ...updatedQuorum, voters: readKraftVoters(value), isInLog };
    }
  });
  return updatedQuorum;
}

/** Updates the endpoint of the only voter. Kafka brokers use it to find the leader. */
export function withEndpoint(
  quorum: StoredQuorum,
  endpoint: VoterEndpoint | undefined,
): StoredQuorum {
  const voter = quorum.voters?.[0];
  if (voter === undefined || endpoint === undefined) return quorum;
  const isKnown = voter.endpoints.some(
    ({ name, host, port }) =>
      name === endpoint.name && host === endpoint.host && port === endpoint.port,
  );
  if (isKnown) return quorum;
  return { ...quorum, voters: [{ ...voter, endpoints: [endpoint] }], isInLog: false };
}

/**
 * Throws unless this node is the quorum's only voter. A voter is identified by its node id and its
 * directory.id. If the directory.id differed, Kafka would wait for a leader forever.
 */
export function checkOnlyVoter(
  quorum: Quorum,
  state: QuorumState | undefined,
  node: { readonly path: string; readonly id: number; readonly directoryId: string },
): void {
  const ids = quorum.voters?.map((voter) => voter.voterId) ?? state?.voterIds ?? [node.id];
  if (ids.length !== 1 || ids[0] !== node.id) {
    throw new DataFolderError(
      "WRONG_OWNER",
      `${node.path}: found a metadata quorum with voters ${ids.join(", ")}, expected only ` +
        `node ${node.id}. To start a broker for those controllers, use --controllers HOST:PORT.` +
        (ids.includes(node.id)
          ? ` First remove this node from their quorum: naru quorum remove ${node.id}`
          : ""),
    );
  }

  const directoryId = quorum.voters?.[0]?.voterDirectoryId;
  if (directoryId !== undefined && directoryId !== node.directoryId) {
    throw new DataFolderError(
      "WRONG_OWNER",
      `${node.path}/meta.properties: found directory.id=${node.directoryId}, expected ` +
        `${directoryId}, which identifies voter ${node.id} in the metadata quorum. Restore the ` +
        "original meta.properties.",
    );
  }
}
