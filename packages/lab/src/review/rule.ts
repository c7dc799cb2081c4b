import type { Goal } from "../goals/goal-settings.ts";
import type { FileKind } from "./file-kinds.ts";

/** A statement about a combination of settings. It is made only if all their values are known. */
export interface Rule {
  readonly keys: readonly string[];
  /** Receives the value of each key, which is the default if the file does not set it. */
  readonly applies: (...values: string[]) => boolean;
  /** Keys for which the default does not count. */
  readonly explicit?: readonly string[];
  /** Default: all kinds. */
  readonly kinds?: readonly FileKind[];
  readonly effect: string;
  readonly fix: string;
}

/** A rule whose effect endangers a goal. */
export interface RiskRule extends Rule {
  readonly goal: Goal;
}

/** The kinds of file that configure the Java client. */
export const JAVA_CLIENT_KINDS = ["client", "spring", "streams", "connect"] as const;
/** The key that enables the idempotent producer. */
export const IDEMPOTENCE = "enable.idempotence";
/** The key that limits a producer's unacknowledged requests. */
export const IN_FLIGHT = "max.in.flight.requests.per.connection";
