import { clients, type Client } from "./members.ts";
import type { Stage } from "./stage.ts";

/** What is really wrong with a staged group. */
export type ActualCause =
  | "healthy"
  | "slow"
  | "hotPartition"
  | "slowMember"
  | "tooFewPartitions"
  | "unevenAssignment"
  | "badRecord"
  | "crashLoop"
  | "timeout"
  | "offByOne"
  | "noCommits"
  | "stopped"
  | "restarts"
  | "openTransaction"
  | "retention";

export interface Situation {
  readonly truth: ActualCause;
  /** Default: all three. */
  readonly clients?: readonly Client[];
  /** Stages the fault, and then applies the step that the monitor suggests for it. */
  readonly run: (stage: Stage) => Promise<void>;
}

export type Situations = Readonly<Record<string, Situation>>;

/** One situation with one client. */
export interface StagedGroup extends Situation {
  readonly groupId: string;
  readonly client: Client;
}

export function groupsOf(situations: Situations): StagedGroup[] {
  return Object.entries(situations).flatMap(([name, situation]) =>
    (situation.clients ?? clients).map((client) => ({
      ...situation,
      client,
      groupId: `${name}.${client}`,
    })),
  );
}

export const EARLIEST = { config: { "auto.offset.reset": "earliest" } };
