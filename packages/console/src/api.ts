// The types of the internal API under `/api`, which may change in any release. The browser code
// imports this file, so it must not depend on Node.js.
import type {
  AlertStatus,
  GroupLag,
  GroupSummary,
  LagHistory,
  MonitorStatus,
  TopicLag,
} from "@naru/monitor/words";

/** The `GET /api/NAME?...` routes, each as a pair of request and response types. */
export interface QueryTypes {
  overview: [object, Overview];
  topics: [
    { search: string; sort: string; limit: number; internal: string },
    { total: number; rows: TopicRow[] },
  ];
  topic: [{ topic: string }, TopicDetail];
  configs: [{ type: "topic" | "broker"; name: string }, ConfigRow[]];
  brokers: [object, BrokerRow[]];
  /** null for a broker that does not serve metrics. */
  brokerMetrics: [{ name: string }, BrokerMetrics | null];
  groups: [object, GroupRow[]];
  group: [{ group: string }, GroupLag & GroupRow];
  history: [{ group: string; topic: string; spanMs: number }, LagHistory];
  resetPlan: [
    { group: string; topic: string; partition: string; to: string; value: number },
    PlannedOffset[],
  ];
  record: [RecordLocation & Formats, RecordDetail];
  /** null for a dead letter that is not pending. */
  redrivePlan: [RecordLocation, RedrivePlan | null];
  topicSubjects: [{ topic: string }, TopicSubjects];
  subjects: [object, string[]];
  subject: [{ subject: string; version: string; base: string }, SubjectDetail];
}

/** The `POST /api/NAME` routes, each as a pair of JSON request and response types. */
export interface MutationTypes {
  createTopic: [{ topic: string; partitions: string; replicas: string; configs: Pair[] }, null];
  addPartitions: [{ topic: string; partitions: string }, null];
  /** A null value resets the key to its default. */
  configureTopic: [{ topic: string; key: string; value: string | null }, null];
  deleteTopic: [{ topic: string; typed: string }, null];
  emptyTopic: [{ topic: string; typed: string }, null];
  deleteGroup: [{ group: string; typed: string }, null];
  produce: [
    {
      topic: string;
      partition: string;
      /** "text" is serialized with the topic's schemas, if it has any. "raw" and "hex" are not. */
      encoding: string;
      key: string | null;
      value: string | null;
      headers: Pair[];
    },
    RecordLocation,
  ];
  produceAgain: [RecordLocation, RecordLocation];
  redrive: [RecordLocation & { to: string }, null];
  resetOffsets: [{ group: string; offsets: PlannedOffset[] }, null];
}

/** The subjects that are registered for a topic's keys and values. */
export type TopicSubjects = Readonly<Partial<Record<"key" | "value", string>>>;

export interface Pair {
  readonly name: string;
  readonly value: string;
}

/** The response of `GET /api/session`, which requires no authentication. */
export interface Session {
  readonly login: "none" | "token" | "user";
  /** The session details, or null if the caller is not authenticated. */
  readonly inside: {
    readonly user: string | null;
    readonly clusterName: string;
    readonly readOnly: boolean;
    readonly hasRegistry: boolean;
    readonly status: MonitorStatus;
    readonly nowMs: number;
  } | null;
}

export interface GroupRow extends Omit<GroupSummary, "topics"> {
  /** Absent if the caller may not see all of the group's topics. */
  readonly alert?: AlertStatus | undefined;
}

export interface Overview {
  readonly bootstrapServers: string;
  readonly brokers: number;
  /** The topic count. Like `partitions` and `inPerSecond`, it excludes internal topics. */
  readonly topics: number;
  readonly partitions: number;
  readonly inPerSecond: number;
  readonly groups: number;
  readonly unread: number;
  /** The number of groups that need attention. */
  readonly troubledGroupCount: number;
  /** This list and the next three are truncated to their top entries. */
  readonly troubledGroups: readonly GroupRow[];
  readonly worstGroups: readonly GroupRow[];
  readonly ailingTopics: readonly TopicRow[];
  readonly busiestTopics: readonly TopicRow[];
}

export interface TopicRow {
  readonly name: string;
  readonly partitions: number;
  readonly replicas: number;
  readonly leaderless: number;
  readonly underReplicated: number;
  /** End offsets minus start offsets. */
  readonly records: number;
  /** The size of the leader replicas, or null if the brokers do not report it. */
  readonly bytes: number | null;
  readonly inPerSecond: number;
  readonly readers: number;
  /** The highest lag of any group that consumes the topic. */
  readonly lag: number | null;
  /** The most unread records of any group, including partitions without a commit. */
  readonly unread: number;
}

export interface TopicDetail {
  readonly row: TopicRow;
  readonly partitions: readonly PartitionRow[];
  readonly readers: readonly (TopicLag & { readonly groupId: string })[];
}

export interface PartitionRow {
  readonly index: number;
  readonly leaderId: number;
  readonly replicas: readonly number[];
  readonly isr: readonly number[];
  readonly startOffset: number;
  readonly endOffset: number | null;
  readonly bytes: number | null;
  readonly inPerSecond: number;
}

/** One scrape of a broker. Rates are null until there is an earlier scrape to compare with. */
export interface BrokerMetrics {
  readonly bytesInPerSecond: number | null;
  readonly bytesOutPerSecond: number | null;
  readonly diskUsedFraction: number | null;
  readonly syncP99Ms: number | null;
  readonly requests: readonly RequestRow[];
}

export interface RequestRow {
  readonly request: string;
  readonly perSecond: number | null;
  readonly medianMs: number | null;
  readonly p99Ms: number | null;
}

export interface BrokerRow {
  readonly nodeId: number;
  readonly address: string;
  readonly rack: string | null;
  readonly leaders: number;
  readonly replicas: number;
  readonly bytes: number | null;
  readonly usableBytes: number | null;
  /** Why the broker's disk usage is unavailable, or null. */
  readonly failure: string | null;
}

export interface ConfigRow {
  readonly name: string;
  /** The value, or null if it is unset or sensitive. */
  readonly value: string | null;
  readonly source: string;
  readonly isSensitive: boolean;
  readonly documentation: string | null;
}

export interface RecordLocation {
  readonly topic: string;
  readonly partition: number;
  readonly offset: number;
}

export interface PlannedOffset extends RecordLocation {
  readonly committed: number | null;
  readonly endOffset: number;
  /** Whether the records that a listener completed beyond the new offset stay completed. */
  readonly keepsCompleted: boolean;
  readonly skippedCount: number;
  readonly reprocessedCount: number;
  /** Whether the two counts may be lower. */
  readonly isUpperBound: boolean;
}

/** Where a redrive sends a dead letter. */
export interface RedrivePlan {
  readonly to: string;
  /** Whether `to` is a retry topic of the group that failed, and not the source topic. */
  readonly isRetryTopic: boolean;
  /** The groups that consume the dead letter's topic, and so may have processed it. */
  readonly readers: readonly string[];
  /** The equivalent CLI command. */
  readonly command: string;
  /** Whether the command also needs the user's `--command-config`. */
  readonly needsCredentials: boolean;
}

/**
 * The formats for decoding keys and values. `auto` detects the format. Numbers are big-endian, as
 * Java's serializers write them.
 */
export const formats = ["auto", "text", "json", "integer", "float", "hex", "registry"] as const;
export type Format = (typeof formats)[number];

export interface Formats {
  readonly keyFormat: Format;
  readonly valueFormat: Format;
}

export const startPositions = ["newest", "oldest", "offset", "time", "live"] as const;

/** A range of offsets in a partition, from `low` (inclusive) to `high` (exclusive). */
export interface OffsetRange {
  readonly partition: number;
  readonly low: number;
  readonly high: number;
}

/** The request of `POST /api/records`. The response streams one JSON `SearchEvent` per line. */
export interface Search extends Formats {
  readonly topic: string;
  /** The partition number, or an empty string for all partitions. */
  readonly partition: string;
  readonly from: (typeof startPositions)[number];
  /** The start offset, or the start time in epoch milliseconds, depending on `from`. */
  readonly at: number;
  readonly mode: "text" | "cel";
  /** The search text or CEL expression. An empty string matches every record. */
  readonly filter: string;
  /** The unread ranges returned with the previous page. Empty for the first page. */
  readonly rest: readonly OffsetRange[];
}

export interface SearchEvent {
  readonly records?: readonly ShownRecord[];
  /** The scan progress, counted in offsets. */
  readonly progress?: { readonly done: number; readonly total: number };
  /** Describes data that was skipped, and why. */
  readonly warning?: string;
  /** Set with the warning about partitions that cannot be searched. */
  readonly isIncomplete?: boolean;
  /** Set when the page is complete, to the unread ranges from which the next page continues. */
  readonly rest?: readonly OffsetRange[];
  readonly error?: string;
}

/** A decoded key, value or header value, which may be truncated. */
export interface DisplayValue {
  readonly format: Exclude<Format, "auto" | "registry"> | "avro" | "protobuf" | "kafka";
  readonly text: string;
  readonly bytes: number;
  readonly isCut: boolean;
  /** Why the data could not be decoded in the requested format. */
  readonly fault?: string;
}

export interface ShownRecord {
  readonly partition: number;
  readonly offset: number;
  readonly timestampMs: number;
  readonly key: DisplayValue | null;
  readonly value: DisplayValue | null;
  readonly headerCount: number;
  /** The state of the record's transaction, if it hides the record from `read_committed`. */
  readonly transaction: "aborted" | "open" | null;
}

export interface RecordDetail extends ShownRecord {
  /** The first 1,000 headers. */
  readonly headers: readonly { readonly name: string; readonly value: DisplayValue | null }[];
  readonly deadLetter: {
    readonly topic: string;
    readonly partition: number | undefined;
    readonly offset: number | undefined;
    readonly groupId: string | undefined;
    readonly error: string | undefined;
  } | null;
}

export interface SubjectVersion {
  readonly version: number;
  readonly id: number;
  readonly schemaType: "AVRO" | "PROTOBUF" | "JSON";
  readonly schema: string;
  readonly references: readonly {
    readonly name: string;
    readonly subject: string;
    readonly version: number;
  }[];
}

export interface SubjectDetail {
  readonly versions: readonly number[];
  readonly compatibility: string | null;
  readonly shown: SubjectVersion;
  /** The version to compare with. null if `shown` is the first. */
  readonly base: SubjectVersion | null;
}

/** Returns the --bootstrap-server flag for a command, or an empty string for the default. */
export function serverFlag(bootstrapServers: string): string {
  const isDefault = ["localhost:9092", "127.0.0.1:9092"].includes(bootstrapServers);
  return isDefault ? "" : ` --bootstrap-server ${bootstrapServers.replaceAll(" ", "")}`;
}
