import type { InterceptedRequest } from "@naru/broker/tools";
import type { Consumer, ConsumerOptions } from "@naru/client";
import { apis, codeOf, type ErrorName } from "@naru/protocol";
import type { ApiVersionsResponse } from "@naru/protocol/messages/api-versions";
import type { FetchRequest, FetchResponse } from "@naru/protocol/messages/fetch";
import type { MetadataResponse } from "@naru/protocol/messages/metadata";
import type { OffsetFetchResponse } from "@naru/protocol/messages/offset-fetch";
import { checkReactions } from "./check-reactions.ts";
import { table } from "./consumer-table.ts";
import type { ErrorRig, Operation, Scenario } from "./error-rig.ts";

const classic = { groupId: "g" };
/** After an injected UNKNOWN_MEMBER_ID, the next join waits for the old member to expire. */
const shortSession = { ...classic, sessionTimeoutMs: 20_000 };
const consumerProtocol = { groupId: "g", groupProtocol: "consumer" } as const;
/** Two heartbeats of either protocol. */
const HEARTBEATS_MS = 11_000;

/** Creates a consumer, and an operation that writes a record and polls until it arrives. */
function open(rig: ErrorRig, options: ConsumerOptions): { consumer: Consumer; read: Operation } {
  const producer = rig.helperClient.producer();
  const consumer = rig.kafka.consumer({ topics: ["t"], autoOffsetReset: "earliest", ...options });
  const read = async (): Promise<void> => {
    const { offset } = await producer.send({ topic: "t", value: "v" });
    while ((await consumer.poll()).at(-1)?.offset !== offset);
  };
  return { consumer, read };
}

/** Injects the error while the consumer starts. */
function starting(options: ConsumerOptions): Scenario {
  return { start: (rig) => open(rig, options).read };
}

/** Injects the error during an action of a running consumer, which must then read a new record. */
function running(options: ConsumerOptions, act: (consumer: Consumer) => unknown): Scenario {
  return {
    lookup: "groupId" in options ? "FindCoordinator" : "Metadata",
    async start(rig) {
      const { consumer, read } = open(rig, options);
      await read();
      await consumer.poll({ timeoutMs: 1_000 });
      return async () => {
        await act(consumer);
        await read();
      };
    },
  };
}

function idle(options: ConsumerOptions, timeoutMs: number): Scenario {
  return running(options, (consumer) => consumer.poll({ timeoutMs }));
}

function committing(options: ConsumerOptions): Scenario {
  return running({ ...options, enableAutoCommit: false }, async (consumer) => {
    // After a commit that ended the membership, one poll fails too, and then the member rejoins.
    do await consumer.poll({ timeoutMs: 1_000 }).catch(() => {});
    while (consumer.assignment().length === 0);
    await consumer.commit([{ topic: "t", partition: 0, offset: 1 }]);
  });
}

const rebalancing = running(shortSession, (consumer) => {
  consumer.enforceRebalance();
  return consumer.poll({ timeoutMs: 1_000 });
});

/** Handles a request, and edits a copy of the response. */
function edited(request: InterceptedRequest, edit: (response: never) => void): unknown {
  return request.handle(request.body, (response) => {
    const copy = structuredClone(response);
    edit(copy);
    return copy;
  });
}

/** Declines fetch sessions, so that every response lists the partition. */
function withoutSession(request: InterceptedRequest): unknown {
  if (request.api === "Fetch") (request.body as FetchRequest).sessionEpoch = -1;
  return request.handle();
}

function epochEnd(error: ErrorName): unknown {
  const end = { errorCode: codeOf(error), partition: 0, leaderEpoch: 0, endOffset: 1_000 };
  return { throttleTimeMs: 0, topics: [{ topic: "t", partitions: [end] }] };
}

/** Imitates Kafka 2.6, with a leader that is newer than the records. */
function afterElection(request: InterceptedRequest): unknown {
  switch (request.api) {
    case "ApiVersions":
      return edited(request, ({ apiKeys }: ApiVersionsResponse) => {
        apiKeys.find(({ apiKey }) => apiKey === apis.Fetch.key)!.maxVersion = 11;
      });
    case "Metadata":
      return edited(request, ({ topics }: MetadataResponse) => {
        for (const { partitions } of topics) partitions[0]!.leaderEpoch += 1;
      });
    case "OffsetForLeaderEpoch":
      return epochEnd("NONE");
    default:
      for (const { partitions } of (request.body as FetchRequest).topics)
        partitions[0]!.currentLeaderEpoch = -1;
      return request.handle();
  }
}

checkReactions(table, {
  "Metadata (topic)": {
    ...starting({}),
    fail: (request, error) =>
      edited(request, ({ topics }: MetadataResponse) => {
        for (const topic of topics)
          Object.assign(topic, { errorCode: codeOf(error), partitions: [] });
      }),
    // The warning says that the topic does not exist.
    unreported: ["UNKNOWN_TOPIC_OR_PARTITION"],
  },
  FindCoordinator: { ...starting(classic), lookup: "FindCoordinator" },
  "Fetch (top level)": idle({}, 1_000),
  "Fetch (partition)": {
    ...idle({}, 1_000),
    handle: withoutSession,
    fail(request, error) {
      Object.assign(request.body as FetchRequest, { sessionEpoch: -1, maxWaitMs: 0 });
      return edited(request, ({ responses }: FetchResponse) => {
        responses[0]!.partitions[0]!.errorCode = codeOf(error);
      });
    },
    loggedImmediately: ["OFFSET_OUT_OF_RANGE"],
  },
  "ListOffsets (offset reset)": starting({}),
  OffsetForLeaderEpoch: {
    ...starting({}),
    handle: afterElection,
    fail: (_, error) => epochEnd(error),
  },
  "OffsetFetch (group)": { ...starting(classic), lookup: "FindCoordinator" },
  "OffsetFetch (partition)": {
    ...starting(classic),
    lookup: "FindCoordinator",
    fail: (request, error) =>
      edited(request, ({ groups }: OffsetFetchResponse) => {
        groups[0]!.topics[0]!.partitions[0]!.errorCode = codeOf(error);
      }),
  },
  "OffsetCommit (classic protocol)": committing(classic),
  "OffsetCommit (consumer protocol)": committing(consumerProtocol),
  JoinGroup: rebalancing,
  SyncGroup: rebalancing,
  // A rebalance may take as long as max.poll.interval.ms.
  Heartbeat: {
    ...idle(shortSession, HEARTBEATS_MS),
    unreported: ["REBALANCE_IN_PROGRESS"],
  },
  LeaveGroup: {
    async start(rig) {
      const { consumer, read } = open(rig, classic);
      await read();
      return () => consumer.close();
    },
    // The session timeout removes the member.
    unreported: "all",
  },
  ConsumerGroupHeartbeat: {
    ...idle(consumerProtocol, HEARTBEATS_MS),
    loggedImmediately: ["UNRELEASED_INSTANCE_ID"],
  },
});
