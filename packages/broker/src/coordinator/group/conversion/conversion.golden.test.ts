import assert from "node:assert/strict";
import { codeOf } from "@naru/protocol";
import type { ConsumerGroupHeartbeatResponseDraft } from "@naru/protocol/messages/consumer-group-heartbeat";
import { commandIn, testGoldenScripts, type Options } from "../../script.golden.fixture.ts";
import { failedJoin } from "../classic/rebalance.ts";
import { failedSync } from "../classic/sync-classic-group.ts";
import { GroupRig, errorOf, untagged } from "../group.fixture.ts";
import { consumerGroupHeartbeat, failedHeartbeat } from "../requests/consumer-group-heartbeat.ts";
import { heartbeat } from "../requests/heartbeat.ts";
import { joinGroup } from "../requests/join-group.ts";
import { leaveGroup } from "../requests/leave-group.ts";
import { syncGroup } from "../requests/sync-group.ts";
import {
  assignmentBytes,
  assignmentText,
  batchText,
  groupText,
  parsePartitions,
  subscriptionBytes,
} from "./conversion.fixture.ts";

// Golden tests of a group `g` with members of both protocols. Each block has commands, a "----"
// line and the expected output. Classic members use the commands join, sync, heartbeat and leave.
// Members of the consumer protocol use beat and quit. Records are shown by type number.
const directory = new URL("./testdata/", import.meta.url);
const GROUP = "g";
const host = { clientHost: "/127.0.0.1" };

class GoldenScript {
  readonly rig = new GroupRig({ initialRebalanceDelayMs: 0 });
  readonly output: string[] = [];
  readonly #ids = new Map<string, string>();
  /** Generations and member epochs. */
  readonly #epochs = new Map<string, number>();
  #state = "";

  async perform(line: string): Promise<void> {
    const { name: command, args, options } = commandIn(line);
    const before = this.rig.log.batches.length;
    const commands = this.#commands;
    assert.ok(Object.hasOwn(commands, command), `unknown command: ${command}`);
    await commands[command]!(args[0] ?? "", options);
    // Fire timers that are already due, such as an initial rebalance delay of 0.
    await this.rig.clock.advance(0);
    const state = groupText(this.rig.state.groups.get(GROUP));
    if (state !== this.#state) this.output.push(`group: ${state}`);
    this.#state = state;
    for (const batch of this.rig.log.batches.slice(before)) {
      this.output.push(`  batch: ${batchText(batch)}`);
    }
    this.rig.checkReplay();
  }

  readonly #commands: Readonly<
    Record<string, (name: string, options: Options) => void | Promise<void>>
  > = {
    topic: (name, { partitions = "1" }) => this.rig.topics.create(name, Number(partitions)),
    join: (name, options) => this.#join(name, options),
    sync: (name, options) => this.#sync(name, options),
    heartbeat: (name) => {
      const request = { ...this.#who(name), groupInstanceId: null, groupId: GROUP, ...untagged };
      this.#coded(name, (context, to) => heartbeat(context, { request, to }));
    },
    leave: (name) => {
      const leavers = [{ memberId: this.#who(name).memberId, groupInstanceId: null }];
      this.#coded(name, (context, to) => leaveGroup(context, { groupId: GROUP, leavers, to }));
    },
    beat: (name, options) => this.#beat(name, options),
    quit: (name) => this.#beat(name, { epoch: "-1" }),
    advance: (ms) => this.rig.clock.advance(Number(ms)),
    restart: () => this.rig.restart(),
    policy: (policy) => {
      Object.assign(this.rig.config, { consumerMigrationPolicy: policy });
    },
  };

  #join(name: string, options: Options): void {
    const metadata = subscriptionBytes(options["topics"] ?? "orders", options["owned"] ?? "");
    const protocols = (options["protocols"] ?? "range").split(",");
    const request = {
      groupId: GROUP,
      memberId: this.#ids.get(name) ?? "",
      groupInstanceId: options["instance"] ?? null,
      sessionTimeoutMs: Number(options["session"] ?? 10_000),
      rebalanceTimeoutMs: Number(options["rebalance"] ?? 30_000),
      protocolType: options["type"] ?? "consumer",
      protocols: protocols.map((protocol) => ({ name: protocol, metadata, ...untagged })),
      reason: null,
      ...untagged,
    };
    const call = { request, apiVersion: 9, clientId: name, ...host };
    this.rig.submit<ReturnType<typeof failedJoin>>(
      (context, to) => joinGroup(context, { ...call, to }),
      {
        errorResponse: (error) => failedJoin("", error),
        done: (response) => {
          const error = errorOf(response);
          if (error === "NONE" || error === "MEMBER_ID_REQUIRED") {
            this.#ids.set(name, response.memberId);
          }
          if (error !== "NONE") return this.#onResponse(name, error);
          this.#epochs.set(name, response.generationId ?? -1);
          this.#onResponse(
            name,
            `joined generation ${response.generationId} ${response.protocolName} leader '${response.leader}'`,
          );
        },
      },
    );
  }

  #sync(name: string, options: Options): void {
    const assignments = Object.entries(options).map(([other, partitions]) => ({
      memberId: this.#ids.get(other)!,
      assignment: assignmentBytes(...(partitions.split("+") as [string, string?])),
      ...untagged,
    }));
    const request = {
      ...this.#who(name),
      groupId: GROUP,
      groupInstanceId: null,
      protocolType: "consumer",
      protocolName: "range",
      assignments,
      ...untagged,
    };
    this.rig.submit<ReturnType<typeof failedSync>>(
      (context, to) => syncGroup(context, { request, to }),
      {
        errorResponse: failedSync,
        done: (response) => {
          const text = response.errorCode === 0 ? `has ${assignmentText(response.assignment)}` : "";
          this.#onResponse(name, text === "" ? errorOf(response) : text);
        },
      },
    );
  }

  #beat(name: string, options: Options): void {
    const memberEpoch = Number(options["epoch"] ?? this.#epochs.get(name) ?? 0);
    const joins = memberEpoch === 0;
    const owned = parsePartitions(options["has"] ?? "").map(({ topic, partitions }) => ({
      topicId: this.rig.topics.byName(topic)!.id,
      partitions,
      ...untagged,
    }));
    const request = {
      groupId: GROUP,
      memberId: name,
      memberEpoch,
      instanceId: options["instance"] ?? null,
      rackId: null,
      rebalanceTimeoutMs: joins ? 30_000 : -1,
      subscribedTopicNames: joins ? (options["topics"] ?? "orders").split(",") : null,
      subscribedTopicRegex: null,
      serverAssignor: null,
      topicPartitions: joins || options["has"] !== undefined ? owned : null,
      ...untagged,
    };
    this.rig.submit<ConsumerGroupHeartbeatResponseDraft>(
      (context, to) => consumerGroupHeartbeat(context, { request, clientId: name, ...host }, to),
      {
        errorResponse: (error) => failedHeartbeat({ error, message: "" }),
        done: (response) => {
          this.#epochs.set(name, response.memberEpoch);
          if (response.errorCode !== 0) {
            return this.#onResponse(name, `${errorOf(response)} ${response.errorMessage}`);
          }
          const assigned = response.assignment?.topicPartitions.map(
            ({ topicId, partitions }) => `${topicId.replace(/A+$/, "")}:${partitions.join()}`,
          );
          const what = assigned === undefined ? "" : ` has ${assigned.join(";") || "nothing"}`;
          this.#onResponse(name, `epoch ${response.memberEpoch}${what}`);
        },
      },
    );
  }

  #who(name: string): { memberId: string; generationId: number } {
    const generationId = this.#epochs.get(name) ?? -1;
    return { memberId: this.#ids.get(name) ?? name, generationId };
  }

  #coded(name: string, run: Parameters<typeof this.rig.submit<{ errorCode: number }>>[0]): void {
    this.rig.submit<{ errorCode: number }>(run, {
      errorResponse: (error) => ({ errorCode: codeOf(error) }),
      done: (response) => this.#onResponse(name, errorOf(response)),
    });
  }

  #onResponse(name: string, what: string): void {
    this.output.push(`${name} <- ${what}`);
  }
}

testGoldenScripts(directory, () => new GoldenScript());
