// Fixtures for the tests of idle partitions: a reader that keeps a fetch session.
import { FetchSession } from "@naru/connection";
import { batchesIn } from "@naru/protocol";
import type { FetchRequestDraft, FetchResponse } from "@naru/protocol/messages/fetch";
import type { PartitionImage } from "../metadata/partition-image.ts";
import { image } from "../partition/partition.fixture.ts";
import type { Partition } from "../partition/partition.ts";
import { topicId, withBroker } from "./api.fixture.ts";
import { NEWEST, type Client } from "./fetch.fixture.ts";
import { recordRig, type RecordRig } from "./record.fixture.ts";

export const asFollower = { replicaState: { replicaId: 2, replicaEpoch: 1 } };

/** Creates broker 1 as the leader of `orders`, with broker 2 as its follower. */
export async function replicatedRig(count: number, tailBytes = 1_048_576): Promise<RecordRig> {
  const rig = await recordRig({ orders: count }, { tailBytes });
  rig.metadata = withBroker(rig.metadata, { id: 2 });
  for (const partition of rig.replicas.all()) changeMetadata(partition, { isr: [1, 2] });
  return rig;
}

export function changeMetadata(partition: Partition, change: Partial<PartitionImage>): void {
  const { leaderId: leader, leaderEpoch, isr } = partition;
  const partitionEpoch = partition.partitionEpoch + 1;
  partition.applyMetadata(
    image({ replicas: [1, 2], leader, leaderEpoch, isr, partitionEpoch, ...change }),
    1,
  );
}

/** Fetches `orders` in a session, and continues after the records that it receives. */
export class SessionReader {
  readonly session = new FetchSession();
  readonly positions: Map<number, { fetchOffset: number; currentLeaderEpoch?: number }>;
  isFetching = false;
  readonly #client: Client;
  readonly #request: Partial<FetchRequestDraft>;

  constructor(client: Client, count: number, request: Partial<FetchRequestDraft> = {}) {
    this.#client = client;
    this.#request = request;
    this.positions = new Map(
      Array.from({ length: count }, (_, index) => [index, { fetchOffset: 0 }]),
    );
  }

  async fetch(more: Partial<FetchRequestDraft> = {}): Promise<FetchResponse> {
    const partitions = Array.from(this.positions, ([partition, position]) => ({
      topic: "orders",
      topicId: topicId("o"),
      draft: { partition, partitionMaxBytes: 1_048_576, ...position },
    }));
    const request = { maxWaitMs: 0, minBytes: 1, ...this.#request, ...more };

    this.isFetching = true;
    const call = this.#client.start({ ...request, ...this.session.next(partitions) }, NEWEST);
    const response = await call.response;
    call.sent();
    this.isFetching = false;

    this.session.answered(response);
    for (const { partitionIndex, records } of response.responses[0]?.partitions ?? []) {
      const position = this.positions.get(partitionIndex);
      const last = [...batchesIn(records ?? new Uint8Array())].at(-1);
      if (position && last) position.fetchOffset = last.baseOffset + 1;
    }
    return response;
  }
}
