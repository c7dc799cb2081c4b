import { batchesIn, ZERO_UUID } from "@naru/protocol";
import type { FetchRequestDraft, FetchResponse } from "@naru/protocol/messages/fetch";
import { calls } from "@naru/harness/wire/calls";
import type { WireConnection } from "@naru/harness/wire/connection";
import { batchOf, createTopic, errorName, produce, textRecord } from "@naru/harness/wire/topic";
import type { Scenario } from "./scenario.ts";

const topic = "read";
const UNKNOWN_UUID = "AAAAAAAAAAAAAAAAAAAAFQ";

/** Sends valid and invalid ListOffsets and Fetch requests. */
export async function probeReads(scenario: Scenario): Promise<void> {
  const { connection } = scenario;
  await createTopic(connection, topic, { partitions: 2 });
  for (let i = 0; i < 4; i += 1) {
    const records = [0, 1, 2].map((j) => textRecord(`k${j}`, `${i}.${j}`, 1000 + i * 100 + j));
    await produce(connection, { topic, partition: 0 }, batchOf(records));
  }
  await connection.response(calls.deleteRecords, 2, {
    topics: [{ name: topic, partitions: [{ partitionIndex: 0, offset: 4 }] }],
    timeoutMs: 5_000,
  });
  await probeOffsets(scenario);
  await probeFetch(scenario);
  await probeSessions(scenario);
}

async function probeOffsets(scenario: Scenario): Promise<void> {
  const times = [-1, -2, -3, -4, -5, -6, -7, 0, 1000, 1103, 1250, 1302, 1303, 9_999_999_999_999];
  for (const version of [1, 4, 6, 7, 8, 9, 11]) {
    for (const timestamp of times) {
      await scenario.probeOnNewConnection(
        `ListOffsets ${version}: time ${timestamp}`,
        (connection) =>
          connection.tryRequest(calls.listOffsets, version, {
            replicaId: -1,
            topics: [{ name: topic, partitions: [{ partitionIndex: 0, timestamp }] }],
          }),
      );
    }
  }
  const partitions = [
    { partitionIndex: 1, timestamp: -1 },
    { partitionIndex: 5, timestamp: -1 },
    { partitionIndex: 0, currentLeaderEpoch: 9, timestamp: -1 },
    { partitionIndex: 0, currentLeaderEpoch: 0, timestamp: -1 },
  ];
  for (const name of [topic, "nowhere"]) {
    for (const [index, partition] of partitions.entries()) {
      await scenario.probe(`ListOffsets: ${name}, case ${index}`, (connection) =>
        connection.tryRequest(calls.listOffsets, 7, {
          replicaId: -1,
          topics: [{ name, partitions: [partition] }],
        }),
      );
    }
  }
}

/** Summarizes a Fetch response, with each batch reduced to its base offset and record count. */
function summary(response: FetchResponse | undefined): unknown {
  if (response === undefined) return undefined;
  const responses = response.responses.map((one) => ({
    topic: one.topic,
    partitions: one.partitions.map((partition) => ({
      ...partition,
      records: [...batchesIn(partition.records ?? new Uint8Array(0))].map(
        ({ baseOffset, count }) => `${baseOffset}+${count}`,
      ),
    })),
  }));
  return { error: errorName(response.errorCode), hasSession: response.sessionId !== 0, responses };
}

function draftOf(
  fetchOffset: number,
  overrides: Partial<FetchRequestDraft> = {},
): FetchRequestDraft {
  const partitions = [{ partition: 0, fetchOffset, partitionMaxBytes: 1_000_000 }];
  return {
    maxWaitMs: 0,
    minBytes: 1,
    maxBytes: 1_000_000,
    topics: [{ topic, partitions }],
    ...overrides,
  };
}

/** Named Fetch cases, each with the partitions that it requests. */
const cases: readonly (readonly [string, FetchRequestDraft["topics"]])[] = [
  [
    "no such topic",
    [
      {
        topic: "nowhere",
        partitions: [{ partition: 0, fetchOffset: 0, partitionMaxBytes: 100 }],
      },
    ],
  ],
  [
    "no such partition",
    [{ topic, partitions: [{ partition: 7, fetchOffset: 0, partitionMaxBytes: 100 }] }],
  ],
  [
    "an epoch to come",
    [
      {
        topic,
        partitions: [
          { partition: 0, currentLeaderEpoch: 4, fetchOffset: 5, partitionMaxBytes: 100 },
        ],
      },
    ],
  ],
  [
    "the epoch there is",
    [
      {
        topic,
        partitions: [
          { partition: 0, currentLeaderEpoch: 0, fetchOffset: 5, partitionMaxBytes: 100 },
        ],
      },
    ],
  ],
  [
    "one byte at most",
    [{ topic, partitions: [{ partition: 0, fetchOffset: 5, partitionMaxBytes: 1 }] }],
  ],
  [
    "no bytes at all",
    [{ topic, partitions: [{ partition: 0, fetchOffset: 5, partitionMaxBytes: 0 }] }],
  ],
  [
    "an empty partition",
    [{ topic, partitions: [{ partition: 1, fetchOffset: 0, partitionMaxBytes: 100 }] }],
  ],
  [
    "last fetched epoch to come",
    [
      {
        topic,
        partitions: [{ partition: 0, lastFetchedEpoch: 3, fetchOffset: 5, partitionMaxBytes: 100 }],
      },
    ],
  ],
  [
    "last fetched epoch 0",
    [
      {
        topic,
        partitions: [{ partition: 0, lastFetchedEpoch: 0, fetchOffset: 5, partitionMaxBytes: 100 }],
      },
    ],
  ],
];

async function probeFetch(scenario: Scenario): Promise<void> {
  const fetch = (version: number, draft: FetchRequestDraft) => async (connection: WireConnection) =>
    summary(await connection.tryRequest(calls.fetch, version, draft));
  for (const offset of [-1, 0, 3, 4, 5, 11, 12, 13]) {
    await scenario.probe(`Fetch: offset ${offset}`, fetch(12, draftOf(offset)));
  }
  for (const version of [4, 5, 7, 9, 11]) {
    await scenario.probe(`Fetch ${version}: offset 4`, fetch(version, draftOf(4)));
    await scenario.probe(`Fetch ${version}: offset 99`, fetch(version, draftOf(99)));
  }
  for (const [name, topics] of cases) {
    await scenario.probe(`Fetch: ${name}`, fetch(12, draftOf(0, { topics })));
  }
  await scenario.probe("Fetch: read_committed", fetch(12, draftOf(4, { isolationLevel: 1 })));
  await scenario.probe("Fetch: max bytes of 1", fetch(12, draftOf(4, { maxBytes: 1 })));
  await scenario.probe("Fetch: nothing asked", fetch(12, draftOf(0, { topics: [] })));
  for (const topicId of [UNKNOWN_UUID, ZERO_UUID]) {
    const topics = [
      { topicId, partitions: [{ partition: 0, fetchOffset: 0, partitionMaxBytes: 100 }] },
    ];
    await scenario.probeOnNewConnection(
      `Fetch: topic id ${topicId}`,
      fetch(16, draftOf(0, { topics })),
    );
  }
}

async function probeSessions(scenario: Scenario): Promise<void> {
  let sessionId = 0;
  const fetchInSession = (name: string, overrides: Partial<FetchRequestDraft>): Promise<void> =>
    scenario.probe(`sessions: ${name}`, async (connection) => {
      const response = await connection.response(
        calls.fetch,
        12,
        draftOf(12, { sessionId, ...overrides }),
      );
      if (sessionId === 0) sessionId = response.sessionId;
      return summary(response);
    });
  await fetchInSession("a new one", { sessionEpoch: 0 });
  await fetchInSession("nothing new", { sessionEpoch: 1, topics: [] });
  await fetchInSession("nothing new again", { sessionEpoch: 2, topics: [] });
  await produce(scenario.connection, { topic, partition: 0 }, batchOf([textRecord("k", "new")]));
  await fetchInSession("something new", { sessionEpoch: 3, topics: [] });
  await fetchInSession("a wrong epoch", { sessionEpoch: 9, topics: [] });
  await fetchInSession("a partition more", {
    sessionEpoch: 4,
    topics: [{ topic, partitions: [{ partition: 1, fetchOffset: 0, partitionMaxBytes: 100 }] }],
  });
  await fetchInSession("one forgotten", {
    sessionEpoch: 5,
    topics: [],
    forgottenTopicsData: [{ topic, partitions: [0] }],
  });
  await fetchInSession("an unknown id", { sessionId: 12_345, sessionEpoch: 1, topics: [] });
  await fetchInSession("the end of it", { sessionEpoch: -1 });
  await fetchInSession("after its end", { sessionEpoch: 6, topics: [] });
}
