import type { ConfigDefinition } from "@naru/config";

/** Naru-specific configuration keys, which Kafka does not have. */
export const naruConfigs = {
  "naru.acks.all.flush": {
    type: "string",
    default: "disk",
    valid: { kind: "one-of", values: ["disk", "page-cache"] },
    importance: "high",
    state: "has-effect",
    doc:
      "Durability of acks=all writes. `disk` responds after the records are synced to disk. " +
      "`page-cache` responds after the write, without a sync, as Kafka does.",
  },
  "naru.frame.timeout.ms": {
    type: "int",
    default: "30000",
    valid: { kind: "range", min: 1 },
    importance: "medium",
    state: "has-effect",
    doc: "Time allowed for each 64 KiB of a partially received request. The connection is closed when it expires.",
  },
  "naru.login.timeout.ms": {
    type: "int",
    default: "10000",
    valid: { kind: "range", min: 1 },
    importance: "medium",
    state: "has-effect",
    doc: "Total time allowed for a connection's TLS handshake and authentication.",
  },
  "naru.cluster.id": {
    type: "string",
    default: null,
    importance: "low",
    state: "has-effect",
    doc:
      "Cluster ID for a new data directory. Startup fails if an existing directory or the controller " +
      "has a different ID. If unset, a new cluster gets a random ID.",
  },
  "naru.scram.initial.users": {
    type: "password",
    default: null,
    importance: "low",
    state: "has-effect",
    doc:
      'Users to create if the cluster has no SCRAM user at startup, as JSON: `{"alice":"password"}`. ' +
      "Each user gets SCRAM-SHA-256 and SCRAM-SHA-512 credentials.",
  },
  "naru.metrics.port": {
    type: "int",
    default: null,
    valid: { kind: "range", min: 0, max: 65_535 },
    importance: "high",
    state: "has-effect",
    doc: "HTTP port for /metrics, /healthz and /readyz. 0 selects a free port. If unset, nothing is measured.",
  },
  "naru.metrics.host": {
    type: "string",
    default: "127.0.0.1",
    importance: "medium",
    state: "has-effect",
    doc:
      "Address that naru.metrics.port binds to, or 0.0.0.0 for all interfaces. The endpoint has no " +
      "authentication and exposes topic names. If unset, or localhost, it binds 127.0.0.1 and ::1.",
  },
  "naru.audit.file": {
    type: "string",
    default: null,
    importance: "medium",
    state: "has-effect",
    doc:
      "Path of the audit log. The broker appends one line of JSON for each authentication, " +
      "denied request and administrative change. If the file is moved, the broker creates a " +
      "new one.",
  },
  "naru.background.write.min.bytes": {
    type: "int",
    default: "131072",
    valid: { kind: "range", min: 0 },
    importance: "low",
    state: "has-effect",
    doc:
      "Minimum size of a write to a segment that runs on the thread pool, where a busy file system " +
      "cannot block other requests. Smaller writes, and writes to a fully synced segment, cost less " +
      "CPU on the event loop. All writes move to the thread pool for a minute after one has blocked " +
      "the event loop for 100 ms, and permanently with 0.",
  },
  "naru.decompressed.batch.max.bytes": {
    type: "int",
    default: "67108864",
    valid: { kind: "range", min: 1024 },
    importance: "medium",
    state: "has-effect",
    doc: "Maximum decompressed size of a batch that the broker needs to decompress.",
  },
  "naru.hot.tail.bytes": {
    type: "long",
    default: "67108864",
    valid: { kind: "range", min: 0 },
    importance: "medium",
    state: "has-effect",
    doc: "Total memory for caching the most recent data of all partitions. Consumers at the end of a log read from this cache.",
  },
  "naru.producer.entries.max": {
    type: "int",
    default: null,
    valid: { kind: "range", min: 1 },
    importance: "medium",
    state: "has-effect",
    doc:
      "Maximum producer entries on this broker, of which there is one per idempotent producer and " +
      "partition. At the limit, new producers get a retriable error until entries expire. " +
      "If unset, the limit is one entry per 512 bytes of the heap (--max-old-space-size).",
  },
  "naru.journal.bytes": {
    type: "int",
    default: "67108864",
    valid: { kind: "range", min: 0, max: 1_073_741_824 },
    importance: "low",
    state: "has-effect",
    doc:
      "Maximum size of the write-ahead journal, which makes the writes to many partitions durable " +
      "with one sync. Below 65536 there is no journal, and each partition is synced separately.",
  },
  "naru.disk.reserve.bytes": {
    type: "long",
    default: null,
    valid: { kind: "range", min: 0 },
    importance: "high",
    state: "has-effect",
    doc:
      "Free disk space below which Produce requests fail with a retriable error. Part of it is kept for " +
      "the cluster metadata. If unset, it is a tenth of the volume, up to 64 MiB, or between 8 and " +
      "256 MiB on a combined node. 0 disables the reserve.",
  },
  "naru.retention.total.bytes": {
    type: "long",
    default: "-1",
    importance: "high",
    state: "has-effect",
    doc:
      "Maximum total size of the partitions with one replica and cleanup.policy=delete. Above it, " +
      "their oldest segments are deleted. Internal topics, topics with retention.ms=-1 and topics " +
      "that match naru.retention.total.exclude are neither counted nor deleted, so the data " +
      "directory can be larger. Must be at least 33554432 (32 MiB), or -1 for no limit.",
  },
  "naru.retention.total.exclude": {
    type: "string",
    default: ".*(changelog|repartition|retry|retries|dlt|dlq|dead.?letter).*",
    importance: "medium",
    state: "has-effect",
    doc:
      "Regular expression for the topics that are exempt from naru.retention.total.bytes. It must " +
      "match the whole name, and ignores case. A value replaces the default.",
  },
  "naru.saved.records.max.bytes": {
    type: "long",
    default: "1073741824",
    valid: { kind: "range", min: 0 },
    importance: "medium",
    state: "has-effect",
    doc:
      "Maximum total size of the files in which a follower saves truncated records. A follower stops " +
      "replicating a partition instead of discarding committed records that do not fit.",
  },
  "naru.saved.records.retention.ms": {
    type: "long",
    default: "604800000",
    valid: { kind: "range", min: 0 },
    importance: "low",
    state: "has-effect",
    doc: "Age at which files with truncated records or damaged segments are deleted, once the replica is in sync.",
  },
  "naru.fence.on.lost.connection": {
    type: "boolean",
    default: "true",
    importance: "medium",
    state: "has-effect",
    doc:
      "Whether the controller fences a broker as soon as its process has evidently exited, " +
      "without waiting for broker.session.timeout.ms. This applies when the broker's " +
      "connection has closed and its port refuses new connections.",
  },
  "naru.allow.streams.version": {
    type: "boolean",
    default: "false",
    importance: "medium",
    state: "has-effect",
    doc:
      "Whether the broker joins a cluster that has finalized `streams.version` 1, as Apache Kafka " +
      "4.2 and later do by default. Streams groups remain unsupported. Do not set this if " +
      "applications use `group.protocol=streams`.",
  },
  "naru.allow.empty.static.voter": {
    type: "boolean",
    default: "false",
    importance: "low",
    state: "has-effect",
    doc:
      "Whether a combined node with an empty data directory may join a quorum of static voters. " +
      "Committed metadata can be lost if the leader fails before this node has caught up.",
  },
  "naru.share.groups.auto.enable": {
    type: "boolean",
    default: "true",
    importance: "medium",
    state: "has-effect",
    doc:
      "Whether the broker upgrades the `share.version` feature to 1 when the cluster's first share " +
      "group is created. With `process.roles=broker`, the default is false.",
  },
  "naru.auto.create.topics.wait.ms": {
    type: "int",
    default: "0",
    valid: { kind: "range", min: 0 },
    importance: "low",
    state: "has-effect",
    doc:
      "Maximum time that a Metadata response waits for the automatic creation of its topics. With " +
      "0, the response reports them as unknown, as in Apache Kafka.",
  },
  "naru.create.topics": {
    type: "string",
    default: "",
    importance: "low",
    state: "has-effect",
    doc:
      "Topics to create at startup, as `name[:partitions[:replicas[:policy]]]` separated by " +
      "commas. An existing topic is not changed, and a failure is logged as a warning.",
  },
  "naru.group.remove.disconnected.members": {
    type: "boolean",
    default: "false",
    importance: "low",
    state: "has-effect",
    doc:
      "Whether a join removes the group's dynamic members whose connections have closed. For " +
      "development only, because such a member may still be processing records.",
  },
  "naru.containers.host": {
    type: "string",
    default: null,
    importance: "low",
    state: "has-effect",
    doc:
      "Adds a listener for the containers on this machine, which advertises this name, such as " +
      "`host.docker.internal`. It has the security protocol of the first listener, " +
      "which must not use TLS.",
  },
  "naru.containers.bind": {
    type: "string",
    default: null,
    importance: "low",
    state: "has-effect",
    doc:
      "IPv4 address that the listener for containers binds. Default: `naru.containers.host` if " +
      "that is an address, or the address of `docker0`, or 127.0.0.1.",
  },
  "naru.containers.port": {
    type: "int",
    default: "0",
    valid: { kind: "range", min: 0, max: 65_535 },
    importance: "low",
    state: "has-effect",
    doc: "Port of the listener for containers. 0 selects a free port.",
  },
} as const satisfies Record<string, ConfigDefinition>;
