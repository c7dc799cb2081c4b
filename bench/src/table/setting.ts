import type { Contestant } from "../brokers/measured-broker.ts";

/** How the table is measured. */
export interface Setting {
  /** By their names in a figure, ours first. Those that are missing here are left out. */
  readonly contestants: ReadonlyMap<string, Contestant>;
  /** The checkout of "Naru before". */
  readonly before: string | undefined;
  readonly rounds: number;
  /** Of what takes seconds each time. */
  readonly longRounds: number;
  /** The sizes of a growing row that are measured. */
  readonly sizesOf: <Size>(all: readonly Size[]) => readonly Size[];
  /** Says what is measured now. */
  readonly progress: (what: string) => void;
}

/** All of them once a round. Every second round goes backwards, so that a drift hits all alike. */
export function inTurns<Each>(all: readonly Each[], rounds: number): Each[] {
  return Array.from({ length: rounds }, (_, round) =>
    round % 2 === 0 ? all : all.toReversed(),
  ).flat();
}
