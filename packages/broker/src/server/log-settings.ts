import type { CleanerConfig } from "../log/cleaner/log-cleaner.ts";
import type { LogConfig } from "../log/log-config.ts";
import type { BrokerConfig } from "../config/broker-config.ts";
import type { TopicConfig } from "../config/topic-config.ts";

/** Derives a log's configuration from the effective configuration of its topic. */
export function logConfigOf(topic: TopicConfig): LogConfig {
  const cleanupCompact = topic.cleanupPolicy.includes("compact");

  return {
    segmentBytes: topic.segmentBytes,
    // The active segment is never compacted, so it must roll within max.compaction.lag.ms.
    segmentMs: cleanupCompact
      ? Math.min(topic.segmentMs, topic.maxCompactionLagMs)
      : topic.segmentMs,
    segmentJitterMs: topic.segmentJitterMs,
    segmentIndexBytes: topic.segmentIndexBytes,
    indexIntervalBytes: topic.indexIntervalBytes,
    retentionMs: topic.retentionMs,
    retentionBytes: topic.retentionBytes,
    cleanupDelete: topic.cleanupPolicy.includes("delete"),
    cleanupCompact,
    maxMessageBytes: topic.maxMessageBytes,
    maxDecompressedMessageBytes: topic.maxDecompressedMessageBytes,
    compression: compressionOf(topic),
    messageTimestampType:
      topic.messageTimestampType === "LogAppendTime" ? "LogAppendTime" : "CreateTime",
    messageTimestampBeforeMaxMs: topic.messageTimestampBeforeMaxMs,
    messageTimestampAfterMaxMs: topic.messageTimestampAfterMaxMs,
    flushMessages: topic.flushMessages,
    flushMs: topic.flushMs,
    fileDeleteDelayMs: topic.fileDeleteDelayMs,
    deleteRetentionMs: topic.deleteRetentionMs,
    minCompactionLagMs: topic.minCompactionLagMs,
    maxCompactionLagMs: topic.maxCompactionLagMs,
    minCleanableDirtyRatio: topic.minCleanableDirtyRatio,
  };
}

function compressionOf(topic: TopicConfig): LogConfig["compression"] {
  switch (topic.compressionType) {
    case "producer":
      return undefined;
    case "uncompressed":
      return { type: "none" };
    case "gzip":
      return { type: "gzip", level: topic.compressionGzipLevel };
    case "zstd":
      return { type: "zstd", level: topic.compressionZstdLevel };
    case "snappy":
    case "lz4":
      return { type: topic.compressionType };
  }
}

export function cleanerConfigOf(broker: BrokerConfig): CleanerConfig {
  return {
    enable: broker.logCleanerEnable,
    threads: broker.logCleanerThreads,
    dedupeBufferBytes: broker.logCleanerDedupeBufferSize,
    loadFactor: broker.logCleanerIoBufferLoadFactor,
    ioBufferBytes: broker.logCleanerIoBufferSize,
    ioBytesPerSecond: broker.logCleanerIoMaxBytesPerSecond,
  };
}
