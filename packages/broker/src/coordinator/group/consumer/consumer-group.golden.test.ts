import assert from "node:assert/strict";
import { errorByCode } from "@naru/protocol";
import type { ConsumerGroupHeartbeatResponseDraft } from "@naru/protocol/messages/consumer-group-heartbeat";
import { commandIn, testGoldenScripts, type Options } from "../../script.golden.fixture.ts";
import { batchText, groupText, parsePartitions } from "../conversion/conversion.fixture.ts";
import { GroupRig, errorOf, untagged } from "../group.fixture.ts";
import { deleteOffsets, failedOffsetDelete } from "../offsets/delete-offsets.ts";
import { fetchError, fetchOffsets } from "../offsets/fetch-offsets.ts";
import { deleteGroup } from "../requests/delete-group.ts";
import { describeGroup } from "../requests/describe-groups.ts";
import { listGroups } from "../requests/list-groups.ts";
import { ConsumerClient, GROUP, type MemberSettings } from "./consumer.fixture.ts";
import { describeConsumerGroup } from "./describe-consumer-group.ts";
import { markMetadataStale } from "./group-epoch.ts";

// Golden tests of the consumer group `g`. Each block has commands, a "----" line and the expected
// output: responses, the group's state, and the records written (by type number). Members adopt
// their assignments and report them in heartbeats, unless a command overrides that.
const directory = new URL("./testdata/", import.meta.url);

type Command = (args: readonly string[], options: Options) => void | Promise<void>;

class GoldenScript {
  readonly rig = new GroupRig();
  readonly output: string[] = [];
  readonly #clients = new Map<string, ConsumerClient>();
  #state = "";

  async perform(line: string): Promise<void> {
    const { name, args, options } = commandIn(line);
    const before = this.rig.log.batches.length;
    assert.ok(Object.hasOwn(this.#commands, name), `unknown command: ${name}`);
    await this.#commands[name]!(args, options);
    const state = groupText(this.rig.state.groups.get(GROUP));
    if (state !== this.#state) this.output.push(`group: ${state}`);
    this.#state = state;
    for (const batch of this.rig.log.batches.slice(before)) {
      this.output.push(`  batch: ${batchText(batch)}`);
    }
    this.rig.checkReplay();
  }

  readonly #commands: Readonly<Record<string, Command>> = {
    topic: ([name = "", count]) => this.#topic(name, () => this.#make(name, Number(count))),
    drop: ([name = ""]) => this.#topic(name, () => this.rig.topics.delete(name)),
    join: ([name = ""], options) => {
      const client = new ConsumerClient(this.rig, name, settingsOf(options));
      this.#clients.set(name, client);
      client.join((response) => this.#onResponse(name, response));
    },
    change: ([name = ""], options) =>
      this.#client(name).change(settingsOf(options), (response) =>
        this.#onResponse(name, response),
      ),
    beat: ([name = ""], options) => this.#beat(name, options),
    full: ([name = ""]) => this.#client(name).full((response) => this.#onResponse(name, response)),
    deaf: ([name = ""]) =>
      this.#client(name).beatWithLostResponse((response) =>
        this.#onResponse(`(unheard) ${name}`, response),
      ),
    leave: ([name = ""], options) =>
      this.#client(name).leave(options["epoch"] === "-2" ? -2 : -1, (response) =>
        this.#onResponse(name, response),
      ),
    commit: ([name = ""], options) => this.#commit(name, options),
    fetch: ([name = ""], options) => {
      const memberId = name === "nobody" ? null : name;
      const memberEpoch = Number(options["epoch"] ?? this.#clients.get(name)?.epoch ?? -1);
      const error = fetchError(this.rig.state, { groupId: GROUP, memberId, memberEpoch });
      const all = { groupId: GROUP, topics: null, requireStable: false };
      const offsets = fetchOffsets(this.rig.state, all).flatMap((topic) =>
        topic.partitions.map((one) => `${topic.name}-${one.partitionIndex}:${one.committedOffset}`),
      );
      this.output.push(`${name} <- ${error ?? `offsets ${offsets.join()}`}`);
    },
    "delete-offset": ([topic = "", index]) => this.#deleteOffset(topic, Number(index)),
    delete: () =>
      this.rig.submit<{ error: string }>(
        (context, to) => context.step.reply(to, { error: deleteGroup(context, GROUP) }),
        {
          errorResponse: (error) => ({ error }),
          done: ({ error }) => this.output.push(`-> ${error}`),
        },
      ),
    describe: () => this.#describe(),
    set: (_args, options) => {
      for (const [key, value] of Object.entries(options)) {
        if (key === "size") this.rig.config.consumerGroupSizeMax = Number(value);
        else Object.assign(this.rig.consumerConfig, { [key]: Number(value) });
      }
    },
    advance: ([ms]) => this.rig.clock.advance(Number(ms)),
    restart: () => this.rig.restart(),
  };

  #client(name: string): ConsumerClient {
    return this.#clients.get(name) ?? new ConsumerClient(this.rig, name, {});
  }

  #make(name: string, count: number): void {
    if (this.rig.topics.byName(name) === undefined) this.rig.topics.create(name, count);
    else this.rig.topics.grow(name, count);
  }

  #topic(name: string, change: () => void): void {
    change();
    markMetadataStale(this.rig.state, new Set([name]));
  }

  #beat(name: string, options: Options): void {
    const client = this.#client(name);
    const { has, epoch } = options;
    if (has !== undefined && has !== "?") {
      client.owned = parsePartitions(has).map(({ topic, partitions }) => ({
        topicId: this.rig.topics.byName(topic)?.id ?? topic.padEnd(22, "A"),
        partitions,
      }));
    }
    if (epoch !== undefined) client.epoch = Number(epoch);
    client.beat((response) => this.#onResponse(name, response), {
      says: has === "?" ? "nothing" : "owned",
    });
  }

  #commit(name: string, options: Options): void {
    const client = this.#client(name);
    for (const [at, offset] of Object.entries(options)) {
      if (at === "epoch") continue;
      const [topic = "", index] = at.split("-");
      const topicId = topic.padEnd(22, "A");
      const epoch = Number(options["epoch"] ?? client.epoch);
      const what = { topic, topicId, partition: Number(index), offset: Number(offset), epoch };
      client.commit(what, ({ topics }) =>
        this.output.push(`${name} commits ${at} <- ${errorOf(topics[0]!.partitions[0]!)}`),
      );
    }
  }

  #deleteOffset(topic: string, partitionIndex: number): void {
    const topics = [{ name: topic, partitions: [{ partitionIndex, ...untagged }], ...untagged }];
    const request = { groupId: GROUP, topics, ...untagged };
    this.rig.submit((context, to) => deleteOffsets(context, request, to), {
      errorResponse: failedOffsetDelete,
      done: (response) => {
        const code = response.topics[0]?.partitions[0]?.errorCode ?? response.errorCode;
        this.output.push(`-> ${errorByCode(code)}`);
      },
    });
  }

  #describe(): void {
    const { state } = this.rig;
    const { members, errorMessage, ...group } = describeConsumerGroup(state, GROUP);
    this.output.push(`consumer: ${errorOf(group)} ${errorMessage ?? group.assignorName}`);
    for (const { memberId, memberEpoch, subscribedTopicNames, subscribedTopicRegex } of members) {
      const reads = [...subscribedTopicNames, subscribedTopicRegex ?? ""].filter(Boolean).join();
      this.output.push(`  ${memberId} @${memberEpoch} reads ${reads}`);
    }
    const classic = describeGroup(state, GROUP, 6);
    this.output.push(`classic: ${errorOf(classic)} ${classic.errorMessage ?? ""}`.trimEnd());
    const listed = listGroups(state, { states: new Set(), types: new Set(["consumer"]) });
    const lines = listed.map(({ groupId, groupState }) => `${groupId} ${groupState}`);
    this.output.push(`listed as consumer: ${lines.join()}`);
  }

  #onResponse(name: string, response: ConsumerGroupHeartbeatResponseDraft): void {
    if (response.errorCode !== 0) {
      this.output.push(`${name} <- ${errorOf(response)} ${response.errorMessage ?? ""}`.trimEnd());
      return;
    }
    const assigned = response.assignment?.topicPartitions.map(
      ({ topicId, partitions }) => `${topicId.replace(/A+$/, "")}:${partitions.join()}`,
    );
    const what = assigned === undefined ? "" : ` has ${assigned.join(";") || "nothing"}`;
    this.output.push(`${name} <- epoch ${response.memberEpoch}${what}`);
  }
}

/** Converts a command's options to member settings. */
function settingsOf(options: Options): MemberSettings {
  const { topics, pattern, assignor, instance, rebalance } = options;
  return {
    topics: topics?.split(",").filter(Boolean) ?? null,
    pattern: pattern ?? null,
    assignor: assignor ?? null,
    instanceId: instance ?? null,
    rebalanceMs: Number(rebalance ?? 30_000),
  };
}

testGoldenScripts(directory, () => new GoldenScript());
