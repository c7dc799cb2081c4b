/** The code in which a bug loses or corrupts data. The paths of an area are in one package. */
export const areas: Readonly<Record<string, readonly string[]>> = {
  journal: [
    "packages/broker/src/log/journal",
    "packages/broker/src/log/{flusher,log-loader,segment-recovery,segment-scan,leftovers}.ts",
    "packages/broker/src/log/{checkpoint-file,rewrite-file}.ts",
  ],
  replication: [
    "packages/broker/src/partition/{partition,in-sync-replicas,pending-acks}.ts",
    "packages/broker/src/replication/{isr-changes,follower-rules,follower-truncation}.ts",
    "packages/broker/src/controller/{alter-partition,partition-change}.ts",
  ],
  producer: [
    "packages/client/src/producer/{partition-sequences,partition-producer,producer-identity}.ts",
    "packages/client/src/producer/{batch-outcomes,produce-outcome}.ts",
    "packages/client/src/transactions",
  ],
  consumer: [
    "packages/client/src/consumer/{offset-commits,positions,unprocessed-records}.ts",
    "packages/client/src/consumer/{delivered-batch,assigned-partition}.ts",
    "packages/client/src/share/{acknowledgements,acquired-records,acquisition-lock}.ts",
    "packages/client/src/share/{partition-locks,share-buffer,share-fetcher,share-session}.ts",
  ],
  listener: [
    "packages/listener/src/delivery/{offset-commits,offset-metadata,partition-worker}.ts",
    "packages/listener/src/delivery/{attempts,retry-in-place,failed-records}.ts",
    "packages/listener/src/retry-topics/{retry-topics,routing,forward-record}.ts",
    "packages/listener/src/retry-topics/{forwarded-records,commit-positions}.ts",
    "packages/listener/src/share/{share-deliveries,job}.ts",
    "packages/listener/src/transactions/transactional-attempts.ts",
    "packages/listener/src/backoff.ts",
  ],
  streams: [
    "packages/streams/src/instance/{committer,running-task}.ts",
    "packages/streams/src/state/{task-marks,write-layer,segmented-store}.ts",
    "packages/streams/src/processors/{aggregates,sliding-windows,suppress}.ts",
    "packages/streams/src/processors/{window-join,unmatched-records,table-joins}.ts",
  ],
  compatibility: [
    "packages/schema-registry/src/formats/*/*-compatibility.ts",
    "packages/schema-registry/src/formats/json-schema/{value,structure}-rules.ts",
    "packages/schema-registry/src/formats/{comparison,json-schema/evaluated-members}.ts",
  ],
};
