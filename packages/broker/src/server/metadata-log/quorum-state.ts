/**
 * `quorum-state` holds the election state as one line of JSON, so that no node votes twice in an
 * epoch. A single voter needs only the epoch.
 *
 *   kraft.version 1  {"leaderId":1,"leaderEpoch":2,"votedId":-1,
 *                     "votedDirectoryId":"AAAAAAAAAAAAAAAAAAAAAA","data_version":1}
 *   kraft.version 0  {"clusterId":"","leaderId":1,"leaderEpoch":2,"votedId":-1,"appliedOffset":0,
 *                     "currentVoters":[{"voterId":1}],"data_version":0}
 *
 * If the file is missing, the epoch of the last batch is used.
 */
import { ZERO_UUID } from "@naru/protocol";
import { TextDecoder, type Disk } from "@naru/runtime";

export const QUORUM_STATE = "quorum-state";

export interface QuorumState {
  readonly leaderId: number;
  readonly leaderEpoch: number;
  /** Only in files of kraft.version 0. */
  readonly voterIds: readonly number[] | undefined;
}

export function formatQuorumState(state: {
  readonly nodeId: number;
  readonly leaderEpoch: number;
  readonly kraftVersion: number;
}): string {
  const { nodeId: leaderId, leaderEpoch, kraftVersion } = state;
  return JSON.stringify(
    kraftVersion === 0
      ? {
          clusterId: "",
          leaderId,
          leaderEpoch,
          votedId: -1,
          appliedOffset: 0,
          currentVoters: [{ voterId: leaderId }],
          data_version: 0,
        }
      : { leaderId, leaderEpoch, votedId: -1, votedDirectoryId: ZERO_UUID, data_version: 1 },
  );
}

/** A generous limit, since the file is one short line. */
const QUORUM_STATE_BYTES_MAX = 65_536;

/** Reads `quorum-state`. Returns undefined if the file is missing or malformed. */
export function readQuorumState(disk: Disk, directory: string): QuorumState | undefined {
  const path = `${directory}/${QUORUM_STATE}`;
  if (disk.stat(path) === undefined) return undefined;
  return parseQuorumState(new TextDecoder().decode(disk.readWhole(path, QUORUM_STATE_BYTES_MAX)));
}

function parseQuorumState(text: string): QuorumState | undefined {
  let fields: unknown;
  try {
    fields = JSON.parse(text);
  } catch {
    return undefined;
  }
  const { leaderId, leaderEpoch, currentVoters } = (fields ?? {}) as {
    leaderId?: unknown;
    leaderEpoch?: unknown;
    currentVoters?: readonly { voterId?: unknown }[];
  };
  if (!Number.isInteger(leaderEpoch)) return undefined;
  const voterIds = Array.isArray(currentVoters)
    ? currentVoters.map((voter) => Number(voter.voterId))
    : undefined;
  return { leaderId: Number(leaderId), leaderEpoch: leaderEpoch as number, voterIds };
}
