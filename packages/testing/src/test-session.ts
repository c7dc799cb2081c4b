import type { ClientOptions } from "@naru/broker";
import type { NewTopic, SendRecords, Topic } from "@naru/client";
import { ClosedError } from "@naru/protocol";
import { silentLogger, type Clock } from "@naru/runtime";
import { diagnosticsChannel } from "@naru/runtime/node";
import type { SchemaRegistryServer } from "@naru/schema-registry";
import { checkIntegers, checkOptionNames } from "./check-options.ts";
import type { Fault, ForcedRebalance } from "./fault-options.ts";
import { ConsumedCondition, firstSkippedRecord, whyNotReady } from "./group-conditions.ts";
import { GroupProgress } from "./group-progress.ts";
import type { LinkedClients } from "./linked-clients.ts";
import type { Observer } from "./observer.ts";
import { poll } from "./poll.ts";
import { completingTransaction, describeRecord, endOffsets, readRecords } from "./read-records.ts";
import { RequestFault } from "./request-fault.ts";
import { OWN_CLIENT_ID, type RequestInterceptor } from "./request-interceptor.ts";
import type {
  TestKit,
  TestKitOptions,
  WaitForGroupOptions,
  WaitForRecordsOptions,
  WaitOptions,
  WaitUntilConsumedOptions,
} from "./test-kit.ts";
import type { TestRecordOf } from "./test-record.ts";

/** Jest and Vitest fail a test after 5 s. Virtual time has Kafka's default timeouts. */
export const TIMEOUT_MS = { real: 4_000, virtual: 60_000 };
const DISCONNECT_POLLS = 10;
/** The `naru` package saves its code cache on this message, when a whole test has been compiled. */
const closeChannel = diagnosticsChannel<undefined>("naru:testing:close");

interface SessionParts {
  readonly clock: Clock;
  readonly observer: Observer;
  readonly interceptor: RequestInterceptor;
  /** Undefined in virtual time, where waiting for a commit or a timeout costs nothing. */
  readonly clients: LinkedClients | undefined;
  readonly timeoutMs: number;
  readonly runningNodeIds: () => readonly number[];
  /** Advances virtual time while a program runs. */
  readonly drive: <Result>(program: () => Promise<Result>) => Promise<Result>;
}

/** Implements `TestKit` for one broker or one cluster. */
export class TestSession {
  readonly #parts: SessionParts;
  readonly #closeController = new AbortController();
  #hasDataDir = false;
  #registry: SchemaRegistryServer | undefined;
  #clientsAtClose: string[] | undefined;

  constructor(parts: SessionParts) {
    this.#parts = parts;
  }

  /** Creates the topics and starts the schema registry. */
  async open(
    {
      topics = [],
      schemaRegistry,
      schemaRegistryPort: port,
      dataDir,
    }: TestKitOptions & { dataDir?: string | undefined },
    client: ClientOptions,
  ): Promise<TestKit> {
    const { observer, interceptor } = this.#parts;
    this.#hasDataDir = dataDir !== undefined;
    if (topics.length > 0) await this.#createMissingTopics(topics.map(newTopicOf));
    if (schemaRegistry ?? port !== undefined) {
      const { startSchemaRegistry } = await import("@naru/schema-registry");
      this.#registry = await startSchemaRegistry({
        ...client,
        port,
        // Tests use the registry without credentials, even if the broker has `security`.
        insecureListen: client.sasl !== undefined,
        clientId: OWN_CLIENT_ID,
        logger: silentLogger,
      });
    }
    const inject = (fault: RequestFault): Fault => {
      interceptor.faults.push(fault);
      return fault;
    };
    const send = (...args: Parameters<SendRecords>): unknown =>
      this.#run(() => observer.producer.send(...args));
    return {
      schemaRegistryUrl: this.#registry?.url,
      send: send as SendRecords,
      createTopic: async (name, options) => {
        await this.#run(() => observer.topicAdmin.createTopic({ name, ...options }));
      },
      records: (topic) => this.#records(topic),
      waitForRecords: (topic, options = {}) => this.#waitForRecords(topic, options),
      waitForGroup: (groupIds, options = {}) => this.#waitForGroup(groupIds, options),
      waitUntilConsumed: (groupIds, options = {}) => this.#waitUntilConsumed(groupIds, options),
      failNext: (failure) => inject(RequestFault.forError(failure)),
      loseNextResponse: (filter) => inject(RequestFault.forLostResponse(filter)),
      forceRebalance: (groupId) => this.#run(() => this.#forceRebalance(groupId)),
      connectedClients: async () => this.#clientsAtClose ?? this.#connectedClients(),
    };
  }

  /** Closes the session's own clients, and then the brokers. */
  async close(closeBrokers: () => Promise<void>): Promise<void> {
    const { observer, clients } = this.#parts;
    this.#closeController.abort(
      new ClosedError("the test broker is closed. Check that the test awaits every call."),
    );
    await this.#registry?.close();
    await observer.close();
    this.#clientsAtClose = await this.#connectedClients();
    await closeBrokers().finally(() => clients?.onBrokersClosed());
    closeChannel.publish(undefined);
  }

  async #records<T extends string | Topic>(topic: T): Promise<TestRecordOf<T>[]> {
    const { observer } = this.#parts;
    // EndTxn returns before the markers are written.
    await this.#poll("records", {}, async () => [await completingTransaction(observer.kafka)]);
    return this.#run(() => readRecords(observer.kafka, topic));
  }

  async #waitForRecords<T extends string | Topic>(
    topic: T,
    options: WaitForRecordsOptions<TestRecordOf<T>>,
  ): Promise<TestRecordOf<T>[]> {
    checkOptionNames("waitForRecords", options, ["count", "where", "timeoutMs"]);
    const { count = 1, where = () => true } = options;
    checkIntegers("waitForRecords", { count });
    const { name } = newTopicOf(topic);
    let records: TestRecordOf<T>[] = [];
    let lastEndsJson = "";
    await this.#poll("waitForRecords", options, async () => {
      const { kafka } = this.#parts.observer;
      const topics = await kafka.admin().listTopics({ listInternal: true });
      if (!topics.some((each) => each.name === name)) return [`Topic ${name} does not exist.`];
      const ends = JSON.stringify(
        await endOffsets(kafka, [name], { isolationLevel: "read_committed" }),
      );
      if (ends !== lastEndsJson) records = await readRecords(kafka, topic);
      lastEndsJson = ends;
      const matchCount = records.filter(where).length;
      if (matchCount >= count) return [];
      return [
        `Found ${matchCount} of ${count} expected records. Topic ${name} has ${records.length} in total.`,
        ...records.map(describeRecord),
      ];
    });
    return records.filter(where);
  }

  async #waitForGroup(
    groups: string | readonly string[],
    options: WaitForGroupOptions,
  ): Promise<void> {
    const groupIds = groupIdsOf("waitForGroup", groups);
    checkOptionNames("waitForGroup", options, ["members", "timeoutMs"]);
    const { members = 1 } = options;
    checkIntegers("waitForGroup", { members });
    await this.#poll("waitForGroup", options, async () => {
      // Copied first, because a member can rejoin after its group was described.
      const rejoining = new Set(this.#parts.interceptor.pendingRejoins.keys());
      const progress = await this.#progress();
      return groupIds.map((groupId) => {
        const notRejoined = progress
          .find(groupId)
          ?.members.find(({ memberId }) => rejoining.has(memberId));
        if (notRejoined === undefined) return whyNotReady(progress, groupId, members);
        return `Client ${notRejoined.clientId} has not rejoined group ${groupId} since the forced rebalance.`;
      });
    });
  }

  async #waitUntilConsumed(
    groups: string | readonly string[],
    options: WaitUntilConsumedOptions,
  ): Promise<void> {
    const groupIds = groupIdsOf("waitUntilConsumed", groups);
    checkOptionNames("waitUntilConsumed", options, ["timeoutMs", "skippedRecords"]);
    const { skippedRecords: action = "fail" } = options;
    if (!["fail", "ignore"].includes(action))
      throw new TypeError(
        `waitUntilConsumed: skippedRecords is ${action}, expected "fail" or "ignore".`,
      );

    const { clients, observer } = this.#parts;
    const condition = new ConsumedCondition(groupIds);
    await this.#poll("waitUntilConsumed", options, async () => {
      clients?.requestCommits();
      const progress = await this.#progress();
      const reasons = await condition.check(observer.kafka, progress);
      if (reasons.length === 0 && action === "fail")
        for (const groupId of groupIds) await this.#rejectSkipped(progress, groupId);
      return reasons;
    });
  }

  async #rejectSkipped(progress: GroupProgress, groupId: string): Promise<void> {
    const group = progress.find(groupId)!;
    // A share group may have acquired the earlier records from a previous broker.
    if (group.isShare && this.#hasDataDir) return;

    const record = await firstSkippedRecord(this.#parts.observer.kafka, progress, group);
    if (record === undefined) return;

    throw new Error(
      `waitUntilConsumed: group ${groupId} started at a later offset, and skipped ${record}. ` +
        'Call waitForGroup before sending, or pass skippedRecords: "ignore" if this is intended.',
    );
  }

  async #forceRebalance(groupId: string): Promise<ForcedRebalance> {
    const progress = await this.#progress();
    const group = progress.find(groupId);
    if (group?.members.length) return this.#parts.interceptor.forceRebalance(group);
    throw new Error(
      `forceRebalance: ${progress.noMembersMessage(groupId)} Call waitForGroup first.`,
    );
  }

  async #connectedClients(): Promise<string[]> {
    const { clock, clients, interceptor, runningNodeIds } = this.#parts;
    const clientIds = (): string[] => runningNodeIds().flatMap((id) => interceptor.clientIdsOf(id));
    // A client's disconnect resolves before the broker has read the end of its socket.
    for (
      let pollsLeft = clients ? DISCONNECT_POLLS : 0;
      pollsLeft > 0 && clientIds().length > 0;
      pollsLeft -= 1
    )
      await clock.after(1);
    return [...new Set(clientIds())].toSorted();
  }

  #progress(): Promise<GroupProgress> {
    const { observer, interceptor } = this.#parts;
    return GroupProgress.read(observer.kafka.admin(), interceptor);
  }

  #poll(
    method: string,
    { timeoutMs = this.#parts.timeoutMs }: WaitOptions,
    check: () => Promise<readonly (string | undefined)[]>,
  ): Promise<void> {
    checkIntegers(method, { timeoutMs });
    const { clock } = this.#parts;
    return this.#run(() =>
      poll({ method, clock, timeoutMs, signal: this.#closeController.signal }, check),
    );
  }

  /** Creates the topics, except those that a data directory has from an earlier start. */
  async #createMissingTopics(topics: readonly NewTopic[]): Promise<void> {
    const admin = this.#parts.observer.topicAdmin;
    const existing = new Set(
      (await admin.listTopics({ listInternal: true })).map(({ name }) => name),
    );

    const missing = topics.filter(({ name }) => !existing.has(name));
    if (missing.length > 0) await admin.createTopics(missing);
  }

  #run<Result>(program: () => Promise<Result>): Promise<Result> {
    const { aborted, reason } = this.#closeController.signal;
    return aborted ? Promise.reject(reason) : this.#parts.drive(program);
  }
}

/** Throws if an option has an invalid value. */
export function checkKitOptions(
  method: string,
  { topics = [], timeoutMs, fetchMaxWaitMs }: TestKitOptions,
): void {
  checkIntegers(method, { timeoutMs, fetchMaxWaitMs });
  if (!Array.isArray(topics))
    throw new TypeError(`${method}: topics must be an array, such as ["orders"].`);
  for (const topic of topics.map(newTopicOf))
    checkOptionNames(`${method} topics`, topic, [
      "name",
      "numPartitions",
      "replicationFactor",
      "replicasAssignments",
      "configs",
    ]);
}

function newTopicOf(topic: string | Topic | NewTopic): NewTopic {
  if (typeof topic === "string") return { name: topic };
  const { key: _key, value: _value, ...rest } = topic as Topic;
  return rest;
}

function groupIdsOf(method: string, groups: string | readonly string[]): readonly string[] {
  const groupIds = [groups].flat();
  if (groupIds.length > 0 && groupIds.every((each) => typeof each === "string")) return groupIds;
  throw new TypeError(
    `${method}: found ${JSON.stringify(groups)}, expected a group ID or an array of group IDs.`,
  );
}
