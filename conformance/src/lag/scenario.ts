import { clients, type Client } from "./members.ts";
import type { GroupFixture } from "./group-fixture.ts";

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

export interface LagScenario {
  readonly actualCause: ActualCause;
  /** Default: all three. */
  readonly clients?: readonly Client[];
  /** Stages the fault, and then applies the step that the monitor suggests for it. */
  readonly run: (fixture: GroupFixture) => Promise<void>;
}

export type LagScenarios = Readonly<Record<string, LagScenario>>;

/** One situation with one client. */
export interface StagedGroup extends LagScenario {
  readonly groupId: string;
  readonly client: Client;
}

export function groupsOf(scenarios: LagScenarios): StagedGroup[] {
  return Object.entries(scenarios).flatMap(([name, scenario]) =>
    (scenario.clients ?? clients).map((client) => ({
      ...scenario,
      client,
      groupId: `${name}.${client}`,
    })),
  );
}

export const EARLIEST = { config: { "auto.offset.reset": "earliest" } };
