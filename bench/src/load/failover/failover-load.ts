/** The definitions that the failover benchmark, its trials and its client processes share. */
import type { Host } from "@naru/harness/network/host";

export const ROUNDS = 5;
export const READ_TOPIC = "reads";
export const WRITE_TOPIC = "writes";
/** Pause between an acknowledgement and the next send. */
export const SEND_PAUSE_MS = 100;
/** A client that has not resumed by this time is reported with this time. */
export const LIMIT_SECONDS = 60;

export const faults = {
  kill: (host: Host) => host.kill(),
  freeze: (host: Host) => host.signal("SIGSTOP"),
  vanish: (host: Host) => host.vanish(),
} as const satisfies Record<string, (host: Host) => Promise<void> | void>;

export type FaultName = keyof typeof faults;

/** A write, and a read in a group whose coordinator is on a surviving host or on the failed one. */
export const operations = ["write", "read", "read without coordinator"] as const;

export type Operation = (typeof operations)[number];

/** The name under which a trial reports the election, beside the clients. */
export const ELECTION = "election";

/** The seconds from the fault until one client completed one operation. */
export interface Resumption {
  readonly client: string;
  readonly operation: Operation;
  readonly seconds: number;
}

export function measurementName(fault: FaultName, operation: Operation): string {
  return `${fault}: ${operation}, s`;
}
