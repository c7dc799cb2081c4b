/**
 * The input and output of every member program, in any language.
 *
 * A program takes `key=value` arguments (MemberOptions) and runs the requested number of members of
 * one group. It prints each event (MemberEvent) as a line of JSON, in order: records before the
 * commit that covers them, and a revocation before any later records. When standard input closes,
 * the members leave the group and the program exits.
 */
import { writeSync } from "node:fs";
import { performance } from "node:perf_hooks";

export interface MemberOptions {
  readonly bootstrap: string;
  readonly group: string;
  readonly topic: string;
  readonly protocol: "classic" | "consumer";
  readonly assignor: string;
  /** Prefix of the member names `name-0`, `name-1` and so on. */
  readonly name: string;
  readonly members: number;
  readonly sessionMs: number;
  readonly heartbeatMs: number;
}

export type MemberEvent = {
  /** Wall-clock time in milliseconds. It is comparable because all programs run on one machine. */
  readonly at: number;
  readonly member: string;
} & (
  | { readonly event: "assigned" | "revoked"; readonly partitions: readonly number[] }
  | { readonly event: "records"; readonly partition: number; readonly offsets: readonly number[] }
  | { readonly event: "committed"; readonly partition: number; readonly offset: number }
  | { readonly event: "refused"; readonly message: string }
);

type EventBody = MemberEvent extends infer Event
  ? Event extends MemberEvent
    ? Omit<Event, "at" | "member">
    : never
  : never;

/** Converts the options to command-line arguments. */
export function argsOf(options: MemberOptions): string[] {
  return Object.entries(options).map(([key, value]) => `${key}=${value}`);
}

/** Parses the options from command-line arguments. */
export function optionsOf(args: readonly string[]): MemberOptions {
  const flags = new Map(args.map((arg) => arg.split(/=(.*)/s) as [string, string]));
  const text = (key: string): string => flags.get(key) ?? "";
  return {
    bootstrap: text("bootstrap"),
    group: text("group"),
    topic: text("topic"),
    protocol: text("protocol") === "consumer" ? "consumer" : "classic",
    assignor: text("assignor"),
    name: text("name"),
    members: Number(text("members")),
    sessionMs: Number(text("sessionMs")),
    heartbeatMs: Number(text("heartbeatMs")),
  };
}

/** Prints a member's events. Tracks the assignment, so that only changes are printed. */
export class EventPrinter {
  readonly member: string;
  #owned: readonly number[] = [];

  constructor(member: string) {
    this.member = member;
  }

  /** Writes synchronously. `process.stdout` would buffer lines, which a kill then discards. */
  print(event: EventBody): void {
    const at = performance.timeOrigin + performance.now();
    writeSync(1, `${JSON.stringify({ at, member: this.member, ...event })}\n`);
  }

  /** Sets the full assignment, and prints the revoked and newly assigned partitions. */
  setAssignment(partitions: readonly number[]): void {
    const revoked = this.#owned.filter((one) => !partitions.includes(one));
    const assigned = partitions.filter((one) => !this.#owned.includes(one));
    if (revoked.length > 0) this.print({ event: "revoked", partitions: revoked });
    if (assigned.length > 0) this.print({ event: "assigned", partitions: assigned });
    this.#owned = partitions;
  }

  printError(error: unknown): void {
    this.print({
      event: "refused",
      message: error instanceof Error ? error.message : String(error),
    });
  }
}

/** Resolves when standard input closes, which is the signal to exit. */
export async function untilStdinCloses(): Promise<void> {
  for await (const _ of process.stdin);
}
