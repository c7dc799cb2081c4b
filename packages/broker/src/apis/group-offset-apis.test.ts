// Runs the APIs that delete and reset offsets against a group coordinator shard.
import assert from "node:assert/strict";
import { test } from "node:test";
import { errorByCode } from "@naru/protocol";
import { alterShareGroupOffsetsCall } from "@naru/protocol/messages/alter-share-group-offsets";
import { deleteShareGroupOffsetsCall } from "@naru/protocol/messages/delete-share-group-offsets";
import { offsetCommitCall } from "@naru/protocol/messages/offset-commit";
import { offsetDeleteCall } from "@naru/protocol/messages/offset-delete";
import type { GroupRequest } from "../coordinator/group/group-coordinator.ts";
import { GroupRig } from "../coordinator/group/group.fixture.ts";
import { completeOperation } from "../coordinator/group/share/complete-operation.ts";
import { initializedPartitions } from "../coordinator/group/share/share-offsets.ts";
import { fullAccess } from "../security/access.ts";
import { allowAllGuard, type AuditedChange } from "../security/guard.ts";
import type { ApiBroker } from "./api-broker.ts";
import { call, testBroker, testContext, topicId, withTopic } from "./api.fixture.ts";
import type { AnyApi, RequestContext } from "./api.ts";
import { offsetCommitApi } from "./offset-commit.ts";
import { offsetDeleteApi } from "./offset-delete.ts";
import { alterShareGroupOffsetsApi } from "./share-coordination/alter-share-group-offsets.ts";
import { deleteShareGroupOffsetsApi } from "./share-coordination/delete-share-group-offsets.ts";
import type { ShareFeature } from "./share-coordination/share-feature.ts";

const groupId = "workers";
const feature = { isAvailable: true, enable: async () => undefined } as unknown as ShareFeature;

/** Has the topics `jobs`, `mails` and `secret`, with two partitions each. `secret` is denied. */
class Rig extends GroupRig {
  readonly audited: AuditedChange[] = [];
  /** The partition for which the share coordinator fails. */
  failingPartition: number | undefined;
  readonly #broker: Pick<ApiBroker, "groups" | "image">;

  constructor() {
    super();
    let image = testBroker().metadata;
    for (const name of ["jobs", "mails", "secret"]) {
      image = withTopic(image, name, [{}, {}]);
      this.topics.create(name, 2, topicId(name[0]!));
    }

    const run = (_groupId: string, request: GroupRequest<unknown>): void => {
      this.shard.run(request);
      this.#completeOperations();
    };
    const groups = { shards: { run } } as unknown as ApiBroker["groups"];
    this.#broker = { groups, image: () => image };
  }

  get sharePartitions(): string[] {
    return initializedPartitions(this.state, groupId).map(
      ({ topicName, partitions }) => `${topicName} ${partitions.join()}`,
    );
  }

  /** Commits one offset for each partition. */
  async commit(name: string, offsets: number[]): Promise<void> {
    const partitions = offsets.map((committedOffset, partitionIndex) => ({
      partitionIndex,
      committedOffset,
      committedMetadata: null,
    }));
    const request = { groupId, memberId: "", topics: [{ name, partitions }] };
    await call(offsetCommitApi(this.#broker), offsetCommitCall, { version: 9, request });
  }

  async deleteOffsets(name: string, indexes: number[]): Promise<string[]> {
    const partitions = indexes.map((partitionIndex) => ({ partitionIndex }));
    const request = { groupId, topics: [{ name, partitions }] };

    const api = this.#guarded(offsetDeleteApi(this.#broker));
    const { topics } = await call(api, offsetDeleteCall, { version: 0, request });
    return topics[0]!.partitions.map(
      (each) => `${each.partitionIndex} ${errorByCode(each.errorCode)}`,
    );
  }

  async alterShareOffsets(topicName: string, offsets: Record<number, number>): Promise<string[]> {
    const partitions = Object.entries(offsets).map(([index, startOffset]) => ({
      partitionIndex: Number(index),
      startOffset,
    }));
    const request = { groupId, topics: [{ topicName, partitions }] };

    const api = this.#guarded(alterShareGroupOffsetsApi(this.#broker, feature));
    const response = await call(api, alterShareGroupOffsetsCall, { version: 0, request });
    return errorsOf(response.responses[0]?.partitions ?? [response]);
  }

  async deleteShareOffsets(...names: string[]): Promise<string[]> {
    const request = { groupId, topics: names.map((topicName) => ({ topicName })) };

    const api = this.#guarded(deleteShareGroupOffsetsApi(this.#broker, feature));
    const response = await call(api, deleteShareGroupOffsetsCall, { version: 0, request });
    return errorsOf(response.errorCode === 0 ? response.responses : [response]);
  }

  #guarded(api: AnyApi): AnyApi {
    const context: RequestContext = {
      ...testContext(0),
      access: { ...fullAccess, allows: (_operation, _type, name) => name !== "secret" },
      guard: {
        ...allowAllGuard,
        auditChanges: (_author, changes) => void this.audited.push(...changes),
      },
    };
    return { ...api, handle: (request) => api.handle(request, context) };
  }

  #completeOperations(): void {
    for (const operation of this.operations.splice(0)) {
      const results = operation.partitions.map((each) => {
        const error = each.partition === this.failingPartition ? "NOT_COORDINATOR" : "NONE";
        return { ...each, error, message: null } as const;
      });
      this.submit((context) => completeOperation(context, operation, results), {
        errorResponse: () => {},
        done: () => {},
      });
    }
  }
}

function errorsOf(results: readonly { errorCode: number }[]): string[] {
  return results.map(({ errorCode }) => errorByCode(errorCode));
}

function change(before: unknown, after: unknown): AuditedChange {
  return { what: "offsets", name: groupId, before, after };
}

async function rigWithShareState(): Promise<Rig> {
  const rig = new Rig();
  for (const topic of ["jobs", "mails"]) await rig.alterShareOffsets(topic, [17, 23]);
  rig.audited.length = 0;
  return rig;
}

test("OffsetDelete deletes only the named partitions that exist and are authorized", async () => {
  const rig = new Rig();
  await rig.commit("jobs", [17, 23]);
  await rig.commit("secret", [31]);

  assert.deepEqual(await rig.deleteOffsets("jobs", [7, 1]), [
    "7 UNKNOWN_TOPIC_OR_PARTITION",
    "1 NONE",
  ]);
  assert.deepEqual(await rig.deleteOffsets("unknown", [0]), ["0 UNKNOWN_TOPIC_OR_PARTITION"]);
  assert.deepEqual(await rig.deleteOffsets("secret", [0]), ["0 TOPIC_AUTHORIZATION_FAILED"]);

  const kept = rig.state.offsets.keysOf(groupId).map((key) => `${key.topic}-${key.partition}`);
  assert.deepEqual(kept, ["jobs-0", "secret-0"]);
  assert.deepEqual(rig.audited, [change({ "jobs-1": 23 }, { "jobs-1": null })]);
});

test("AlterShareGroupOffsets resets and audits only the valid partitions", async () => {
  const rig = new Rig();

  assert.deepEqual(await rig.alterShareOffsets("jobs", [-2, 23, 31]), [
    "INVALID_REQUEST",
    "NONE",
    "UNKNOWN_TOPIC_OR_PARTITION",
  ]);
  assert.deepEqual(await rig.alterShareOffsets("secret", [17]), ["TOPIC_AUTHORIZATION_FAILED"]);
  rig.failingPartition = 1;
  assert.deepEqual(await rig.alterShareOffsets("mails", [-1, 5]), ["NONE", "NOT_COORDINATOR"]);

  assert.deepEqual(rig.sharePartitions, ["jobs 1", "mails 0"]);
  assert.deepEqual(rig.audited, [change(null, { "jobs-1": 23 }), change(null, { "mails-0": -1 })]);
});

test("resetting one share partition keeps the state of the others", async () => {
  const rig = await rigWithShareState();
  await rig.alterShareOffsets("jobs", { 1: 5 });
  assert.deepEqual(rig.sharePartitions, ["jobs 0,1", "mails 0,1"]);
});

test("DeleteShareGroupOffsets deletes and audits only the named topics that have state", async () => {
  const rig = await rigWithShareState();

  assert.deepEqual(await rig.deleteShareOffsets("jobs", "unknown", "secret"), [
    "NONE",
    "UNKNOWN_TOPIC_OR_PARTITION",
    "TOPIC_AUTHORIZATION_FAILED",
  ]);
  assert.deepEqual(await rig.deleteShareOffsets("jobs"), ["UNKNOWN_TOPIC_OR_PARTITION"]);

  assert.deepEqual(rig.sharePartitions, ["mails 0,1"]);
  assert.deepEqual(rig.audited, [change(["jobs"], null)]);
});

test("DeleteShareGroupOffsets reports the failure of any partition, and can be retried", async () => {
  const rig = await rigWithShareState();

  rig.failingPartition = 1;
  assert.deepEqual(await rig.deleteShareOffsets("jobs"), ["NOT_COORDINATOR"]);
  rig.failingPartition = undefined;
  assert.deepEqual(await rig.deleteShareOffsets("jobs"), ["NONE"]);
});

test("DeleteShareGroupOffsets rejects an unknown group", async () => {
  assert.deepEqual(await new Rig().deleteShareOffsets("jobs"), ["GROUP_ID_NOT_FOUND"]);
});

test("share group offsets do not change while the coordinator has too few in-sync replicas", async () => {
  const rig = await rigWithShareState();
  Object.assign(rig.log, { isWritable: false });

  assert.deepEqual(await rig.deleteShareOffsets("jobs"), ["COORDINATOR_NOT_AVAILABLE"]);
  assert.deepEqual(await rig.alterShareOffsets("jobs", [5]), ["COORDINATOR_NOT_AVAILABLE"]);
  assert.deepEqual(rig.sharePartitions, ["jobs 0,1", "mails 0,1"]);
});
