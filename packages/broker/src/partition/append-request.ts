import type { ErrorName } from "@naru/protocol";
import type { AppendClaim, AppendResult } from "../log/log.ts";

/** An append to a partition, with the callback for its outcome. */
export interface AppendRequest extends AppendClaim {
  readonly bytes: Uint8Array;
  readonly requiredAcks: number;
  /** With too few replicas in sync it is appended and waits for them, instead of being refused. */
  readonly awaitsReplicas?: boolean;
  readonly origin: "client" | "coordinator";
  /** The version of the Produce request: old ones may not carry zstd. */
  readonly produceVersion?: number | undefined;
  /** `error` is that of the log, or a later one, such as a lost leadership. */
  done(error: ErrorName, result: AppendResult): void;
}
