import type { WarningCode } from "../../packages/runtime/src/warning-codes.ts";

export const explanations: Record<WarningCode, readonly [cause: string, remedy: string]> = {
  NARU_ACLS_NOT_ENFORCED: [
    "The cluster has ACLs, users or super users that this node does not enforce.",
    "Start with `--secure`, or set `authorizer.class.name`.",
  ],
  NARU_BATCH_AUTO_RESOLVED: [
    "`eachBatch` returned with unresolved offsets during a pause or rebalance. Naru cannot know whether it processed them.",
    "Call `resolveOffset` for processed records. If the handler can return early, set `eachBatchAutoResolve: false`.",
  ],
  NARU_CERTIFICATE_CHAIN: [
    "A renewed key store lacks the chain that its predecessor had.",
    "Add the intermediate certificates.",
  ],
  NARU_CONFIGURATION: [
    "A setting is unknown, ignored, overridden, in conflict with another, or probably has the wrong unit.",
    "Correct or remove the setting that the message names.",
  ],
  NARU_DATA_DIRECTORY_OWNER: [
    "Root starts the broker on another user's data.",
    "Start the broker as that user.",
  ],
  NARU_EVENT_LOOP_BLOCKED: [
    "Synchronous work delayed a heartbeat, by at least twice the consumer's longest reported delay.",
    "Move the work to a worker thread, or yield to the event loop.",
  ],
  NARU_FILE_DESCRIPTOR_LIMIT: [
    "The broker's partitions bring it near its file descriptor limit.",
    "Raise the limit.",
  ],
  NARU_FUTURE_TIMESTAMP: [
    "A timestamp in the future keeps retention from deleting segments.",
    "Lower `message.timestamp.after.max.ms`.",
  ],
  NARU_HANDLER_WITHOUT_HEARTBEAT: [
    "A handler has been running for longer than `sessionTimeout` without calling `heartbeat()`.",
    "Set timeouts on the calls that it awaits. If long jobs are normal, disable the warning.",
  ],
  NARU_HOLDS_PASS_ATTEMPTS: [
    "A record is called more often than `attempts`, because a `Hold` with `delayMs` uses no attempt.",
    "If the record may never be ready, check its age or `record.attempt`, and throw a `Reject`. " +
      "A wait that ends by itself, such as a rate limit, needs no change.",
  ],
  NARU_INSECURE_LISTENER: [
    "Other machines or containers can reach a listener that has no authentication or encryption.",
    "Secure the listener, or use it only on a trusted network.",
  ],
  NARU_JSON_FIELD_DROPPED: [
    "`serdes.json` did not send a field, because its schema does not keep it.",
    "Declare the field, or set [`stripUnknown`](serdes.md#unknown-fields).",
  ],
  NARU_JSON_RECORDS_AS_TEXT: [
    "`naru produce` reads the output of `naru consume --json` as plain text.",
    "To copy the records, add `--input-format json`.",
  ],
  NARU_KEYS_BLOCK_PARTITION: [
    "Later records of [a partition](listeners.md#stalled-partitions) have waited at a bound for a minute, while slots are idle.",
    "Fix or reject the failing records, or speed up [the hot key](../guides/parallel-processing.md#hot-and-failing-keys).",
  ],
  NARU_KEY_STORE_SUBJECT_CHANGED: [
    "A reloaded key store has a certificate with another subject, so brokers may see another principal.",
    "Check the ACLs of the new subject. Give each client identity its own file.",
  ],
  NARU_MONITOR_INCOMPLETE: [
    "The lag monitor lacks a permission, or has reached its group limit.",
    "Grant the permission, or raise the limit.",
  ],
  NARU_NEST_GLOBAL_ENHANCER_FAILED: [
    "A request-scoped global guard, interceptor, pipe or filter could not be constructed for a record.",
    "If it is meant only for HTTP, set `inheritAppConfig: false`.",
  ],
  NARU_NEST_UNPARSED_MESSAGE: [
    "A parameter that needs a parsed message received a string, or a field of a string.",
    "Set [`json: true`](../guides/nestjs.md#json-messages). In a `@DltHandler`, parse the string.",
  ],
  NARU_NO_WORKER_THREADS: [
    "Naru was bundled without its worker thread modules.",
    "Mark Naru as external in the bundler.",
  ],
  NARU_PRODUCER_LIMIT_NEAR: [
    "The broker is near its limit of producer entries.",
    "Reuse producers, or change the settings that the message names.",
  ],
  NARU_RECORDS_REFETCHED: [
    "A listener's memory cannot hold a batch of every partition, so it keeps discarding fetched records.",
    "Set `maxBufferedBytes` to the size in the message, or produce smaller batches.",
  ],
  NARU_RECORD_KEEPS_FAILING: [
    "With `deadLetterTopic` and no `retry.attempts`, a record has failed " +
      "at least 5 times in a minute or more, while other records succeeded.",
    "If a retry cannot fix that error, throw a `Reject` for it. Otherwise, fix the cause, and the next retry succeeds.",
  ],
  NARU_RECORD_NOT_ACKNOWLEDGED: [
    "A record of a `RecordStream` stayed open for `stuckAfterMs` or `drainTimeoutMs`.",
    "Call `done()` for every record, or adjust [the limits](listeners.md#recordstream).",
  ],
  NARU_REDRIVE_OFFSETS_EXPIRE: [
    "The broker expires the offsets that mark dead letters as handled.",
    "Keep the topic's retention below `offsets.retention.minutes`.",
  ],
  NARU_RETRY_TOPIC_UNREAD: [
    "Dead letters were redriven to a retry topic whose group has no members.",
    "Start the listener.",
  ],
  NARU_RULES_NOT_CHECKED: [
    "The registry did not return a schema, so its rules are unknown.",
    "Grant read access to the subject, or set `ignoreRules`.",
  ],
  NARU_RULE_NOT_EXECUTED: [
    "A schema has a data contract rule, which Naru does not execute.",
    "Enforce the rule in the application, and set `ignoreRules`.",
  ],
  NARU_SHARE_DEAD_LETTERS_DISABLED: [
    "A share group has a dead-letter topic, but `share.version` is below 2.",
    "Run `naru feature upgrade share.version=2`.",
  ],
  NARU_SHARE_LIMIT_UNKNOWN: [
    "A listener has begun to assume the delivery limit of its share group, because it cannot read it.",
    "Grant DescribeConfigs on the group.",
  ],
  NARU_SHARE_START_UNCONFIRMED: [
    "A listener could not confirm where its share group starts.",
    "Set `share.auto.offset.reset=earliest` for the group.",
  ],
  NARU_STATIC_QUORUM: [
    "The quorum has static voters, so a lost disk is not safe to replace.",
    "Upgrade `kraft.version`, as the message describes.",
  ],
  NARU_STREAMS_JSON_LOSS: [
    "A store or repartition topic got its first value that is read back as another type, such as a class instance.",
    "Use plain data or another serde.",
  ],
  NARU_STREAMS_KEY_MISMATCH: [
    "A topic or store was found to have [keys that joins or queries can miss](streams.md#key-mismatches).",
    "Repartition the input, or restore the earlier serde.",
  ],
  NARU_STREAMS_TOPIC_NOT_COMPACTED: [
    "A source topic is the changelog of its table, but retention can delete its records.",
    "Set `cleanup.policy=compact`.",
  ],
  NARU_TIMESTAMPS_REPLACED: [
    "`naru produce` sent the timestamps of its input, but the topic stores its own append time.",
    "Write to a topic with `message.timestamp.type=CreateTime`.",
  ],
  NARU_UNSUPPORTED_OPENTELEMETRY: [
    "The installed `@opentelemetry/api` has no metrics API.",
    "Install version 1.4 or later.",
  ],
};
