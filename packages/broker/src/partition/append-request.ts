import type { ErrorName } from "@naru/protocol";
import type { AppendMetadata, AppendResult } from "../log/log.ts";

/** The value of `acks=all` on the wire. */
export const ACKS_ALL = -1;

/** An append to a partition, with the callback for its outcome. */
export interface AppendRequest extends AppendMetadata {
  readonly bytes: Uint8Array;
  readonly requiredAcks: number;
  /** If true, the append waits for enough in-sync replicas instead of being rejected. */
  readonly awaitsReplicas?: boolean;
  readonly origin: "client" | "coordinator";
  /** The Produce request's version. Versions below 7 do not allow zstd. */
  readonly produceVersion?: number | undefined;
  /** `error` comes from the log or from a later event, such as a loss of leadership. */
  done(error: ErrorName, result: AppendResult): void;
}
