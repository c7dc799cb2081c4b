// What the page and its server say to each other below `/api`. It may change with any version.
// The page imports these types, so nothing of Node stands here.
import type {
  GroupLag,
  GroupSummary,
  LagHistory,
  MonitorStatus,
  TopicLag,
} from "@naru/monitor/words";

/** `GET /api/NAME?...`: the input, and the answer. */
export interface Questions {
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
  group: [{ group: string }, GroupLag];
  history: [{ group: string; topic: string; spanMs: number }, LagHistory];
  resetPlan: [
    { group: string; topic: string; partition: string; to: string; value: number },
    PlannedOffset[],
  ];
  record: [RecordPlace & Formats, RecordDetail];
  subjects: [object, string[]];
  subject: [{ subject: string; version: string; base: string }, SubjectDetail];
}

/** `POST /api/NAME` with JSON: the input, and the answer. */
export interface Changes {
  createTopic: [{ topic: string; partitions: string; replicas: string; configs: Pair[] }, null];
  addPartitions: [{ topic: string; partitions: string }, null];
  /** null as the value goes back to the default. */
  configureTopic: [{ topic: string; key: string; value: string | null }, null];
  deleteTopic: [{ topic: string; typed: string }, null];
  produce: [
    {
      topic: string;
      partition: string;
      encoding: string;
      key: string | null;
      value: string | null;
      headers: Pair[];
    },
    RecordPlace,
  ];
  produceAgain: [RecordPlace, RecordPlace];
  resetOffsets: [{ group: string; offsets: RecordPlace[] }, null];
}

export interface Pair {
  readonly name: string;
  readonly value: string;
}

/** `GET /api/session`, which needs no login. */
export interface Session {
  readonly login: "none" | "token" | "user";
  /** null until the caller has logged in. */
  readonly inside: {
    readonly user: string | null;
    readonly clusterName: string;
    readonly readOnly: boolean;
    readonly hasRegistry: boolean;
    readonly status: MonitorStatus;
    readonly nowMs: number;
  } | null;
}

export type GroupRow = Omit<GroupSummary, "topics">;

export interface Overview {
  readonly bootstrapServers: string;
  readonly brokers: number;
  /** Without Kafka's own, like `partitions` and `inPerSecond`. */
  readonly topics: number;
  readonly partitions: number;
  readonly inPerSecond: number;
  readonly groups: number;
  readonly unread: number;
  /** The first few of each. */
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
  /** Of one replica of each partition; null where the brokers do not tell. */
  readonly bytes: number | null;
  readonly inPerSecond: number;
  readonly readers: number;
  /** The highest of its readers. */
  readonly lag: number | null;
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
  /** Why its disk is not known. */
  readonly failure: string | null;
}

export interface ConfigRow {
  readonly name: string;
  /** null for a secret, too. */
  readonly value: string | null;
  readonly source: string;
  readonly isSensitive: boolean;
  readonly documentation: string | null;
}

export interface RecordPlace {
  readonly topic: string;
  readonly partition: number;
  readonly offset: number;
}

export interface PlannedOffset extends RecordPlace {
  readonly committed: number | null;
  readonly endOffset: number;
}

/**
 * How bytes may be read; `auto` finds out. Numbers are big-endian, as Java's serializers write
 * them.
 */
export const formats = ["auto", "text", "json", "integer", "float", "hex", "registry"] as const;
export type Format = (typeof formats)[number];

export interface Formats {
  readonly keyFormat: Format;
  readonly valueFormat: Format;
}

export const beginnings = ["newest", "oldest", "offset", "time", "live"] as const;

/** Offsets of a partition that are still to be read: from `low` to before `high`. */
export interface OffsetRange {
  readonly partition: number;
  readonly low: number;
  readonly high: number;
}

/** `POST /api/records`, which answers with a line of JSON for each `SearchEvent`. */
export interface Search extends Formats {
  readonly topic: string;
  /** Empty for all. */
  readonly partition: string;
  readonly from: (typeof beginnings)[number];
  /** The offset, or the time in ms since 1970. */
  readonly at: number;
  readonly mode: "text" | "cel";
  /** Empty for every record. */
  readonly filter: string;
  /** Of the page before; empty for the first. */
  readonly rest: readonly OffsetRange[];
}

export interface SearchEvent {
  readonly records?: readonly ShownRecord[];
  /** In offsets. */
  readonly progress?: { readonly done: number; readonly total: number };
  /** Something that was left out, and why. */
  readonly warning?: string;
  /** The page is complete; these are for the next. */
  readonly rest?: readonly OffsetRange[];
  readonly error?: string;
}

/** A key, a value or a header's value, as far as it could be read. */
export interface Shown {
  readonly format: Exclude<Format, "auto" | "registry"> | "avro" | "protobuf" | "kafka";
  readonly text: string;
  readonly bytes: number;
  readonly isCut: boolean;
  /** Why it is not shown as it should be. */
  readonly fault?: string;
}

export interface ShownRecord {
  readonly partition: number;
  readonly offset: number;
  readonly timestampMs: number;
  readonly key: Shown | null;
  readonly value: Shown | null;
  readonly headerCount: number;
  /** Set when readers with `read_committed` do not get it, or not yet. */
  readonly transaction: "aborted" | "open" | null;
}

export interface RecordDetail extends ShownRecord {
  /** The first thousand. */
  readonly headers: readonly { readonly name: string; readonly value: Shown | null }[];
  readonly deadLetter: {
    readonly topic: string;
    readonly partition: number | undefined;
    readonly offset: number | undefined;
    readonly groupId: string | undefined;
    readonly error: string | undefined;
    /** The command that sends it back. */
    readonly redrive: string;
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

/** What a command line needs to reach these brokers; nothing for the default. */
export function serverFlag(bootstrapServers: string): string {
  const isDefault = ["localhost:9092", "127.0.0.1:9092"].includes(bootstrapServers);
  return isDefault ? "" : ` --bootstrap-server ${bootstrapServers.replaceAll(" ", "")}`;
}
