/** Without `oncePer`, a warning is logged at each occurrence. */
export interface RepeatRule {
  /** Names the owner and the subject for which the warning is logged only once. */
  readonly oncePer?: string;
  /** The time after which the warning is logged again. */
  readonly intervalMs?: number;
}

/**
 * The warnings that advise about usage or configuration. Users filter and disable them by code, so
 * a code is never renamed. Reports of outages and damage have no code.
 */
export const warningCodes = {
  NARU_ACLS_NOT_ENFORCED: {},
  NARU_BATCH_AUTO_RESOLVED: { oncePer: "consumer" },
  NARU_CERTIFICATE_CHAIN: {},
  NARU_CONFIGURATION: {},
  NARU_DATA_DIRECTORY_OWNER: {},
  NARU_EVENT_LOOP_BLOCKED: {},
  NARU_FILE_DESCRIPTOR_LIMIT: {},
  NARU_FUTURE_TIMESTAMP: { oncePer: "partition", intervalMs: 86_400_000 },
  NARU_HANDLER_WITHOUT_HEARTBEAT: {
    oncePer: "consumer, and again for a call that takes twice as long as any that has returned",
  },
  NARU_HOLDS_PASS_ATTEMPTS: { oncePer: "listener" },
  NARU_INSECURE_LISTENER: {},
  NARU_JSON_FIELD_DROPPED: { oncePer: "topic and field" },
  NARU_JSON_RECORDS_AS_TEXT: { oncePer: "command" },
  NARU_KEYS_BLOCK_PARTITION: { oncePer: "stall" },
  NARU_KEY_STORE_SUBJECT_CHANGED: {},
  NARU_MONITOR_INCOMPLETE: { oncePer: "monitor and message" },
  NARU_NEST_GLOBAL_ENHANCER_FAILED: { oncePer: "enhancer" },
  NARU_NEST_UNPARSED_MESSAGE: { oncePer: "method" },
  NARU_NO_WORKER_THREADS: { oncePer: "process" },
  NARU_PRODUCER_LIMIT_NEAR: { oncePer: "broker", intervalMs: 60_000 },
  NARU_RECORDS_REFETCHED: { oncePer: "consumer of a listener" },
  NARU_RECORD_KEEPS_FAILING: { oncePer: "listener" },
  NARU_RECORD_NOT_ACKNOWLEDGED: {},
  NARU_REDRIVE_OFFSETS_EXPIRE: {},
  NARU_RETRY_TOPIC_UNREAD: {},
  NARU_RULES_NOT_CHECKED: {},
  NARU_RULE_NOT_EXECUTED: { oncePer: "serde and rule" },
  NARU_SHARE_DEAD_LETTERS_DISABLED: { oncePer: "broker and group" },
  NARU_SHARE_LIMIT_UNKNOWN: {},
  NARU_SHARE_START_UNCONFIRMED: {},
  NARU_STATIC_QUORUM: {},
  NARU_STREAMS_JSON_LOSS: {},
  NARU_STREAMS_KEY_MISMATCH: {},
  NARU_STREAMS_TOPIC_NOT_COMPACTED: {},
  NARU_TIMESTAMPS_REPLACED: { oncePer: "command" },
  NARU_UNSUPPORTED_OPENTELEMETRY: { oncePer: "process" },
} as const satisfies Record<`NARU_${string}`, RepeatRule>;

/** The stable code of a warning that advises about usage or configuration. */
export type WarningCode = keyof typeof warningCodes;
