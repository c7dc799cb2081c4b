import { Kafka, type AclBinding } from "@naru/client";
import type { SeededRandom } from "@naru/harness/seeded-random";
import { silentLogger } from "@naru/runtime";
import type { Cluster } from "@naru/testing";
import { Application } from "./application.ts";
import { Model, partitionName, valueOf, type Log, type PartitionOffset } from "./model.ts";
import { GROUP_ID, type Plan } from "./plan.ts";

export const CHECK_INTERVAL_MS = 1_000;
/** Time for a request in flight to arrive, or for a metadata change to reach every broker. */
export const PROPAGATION_MS = 200;
const PARTITIONS_MAX = 3;

/** The cluster, the application and the model of one run. */
export class World {
  readonly cluster: Cluster;
  readonly plan: Plan;
  readonly random: SeededRandom;
  readonly model: Model;
  readonly operator: Kafka;
  readonly history: string[] = [];
  application!: Application;
  /** The ACL that currently denies the application access to a topic. */
  denyAcl: AclBinding | undefined;
  #startCount = 0;

  constructor(cluster: Cluster, plan: Plan, random: SeededRandom) {
    this.cluster = cluster;
    this.plan = plan;
    this.random = random;
    this.model = new Model(plan);

    const runtime = cluster.runtime("operator");
    this.operator = new Kafka({ ...cluster.clientOptions(), runtime, logger: silentLogger });
  }

  get nowMs(): number {
    return this.operator.runtime.clock.monotonicMs();
  }

  get runningBrokerIds(): number[] {
    return this.cluster.brokers.filter((each) => each.isRunning).map((each) => each.id);
  }

  get onlineLogs(): Log[] {
    return this.model.logs.filter((log) => this.runningBrokerIds.includes(log.brokerId));
  }

  trace(line: string): void {
    this.history.push(`${(this.nowMs / 1_000).toFixed(2).padStart(8)} s  ${line}`);
  }

  sleep(durationMs: number): Promise<void> {
    return this.operator.runtime.clock.after(durationMs);
  }

  /** Lets time pass, restarts a crashed application, and throws at the first violation. */
  async advanceAndCheck(durationMs: number): Promise<void> {
    for (let remainingMs = durationMs; remainingMs > 0; remainingMs -= CHECK_INTERVAL_MS) {
      await this.sleep(Math.min(remainingMs, CHECK_INTERVAL_MS));
      await this.check();
      if (this.application.hasCrashed) await this.restartApplication("close");
    }
  }

  /** Throws the first violation, if there is one. Returns the committed offsets. */
  async check(): Promise<PartitionOffset[]> {
    const hasGroup = this.plan.groupProtocol !== undefined;
    const commits = hasGroup ? await this.operator.admin().listConsumerGroupOffsets(GROUP_ID) : [];
    for (const commit of commits) this.model.committed(commit);

    if (this.model.violations.length > 0) throw new Error(this.model.violations[0]);
    return commits;
  }

  /** Creates a topic with one replica per partition, so that a stopped broker takes it offline. */
  async createTopic(name: string): Promise<void> {
    const length = this.random.between(1, PARTITIONS_MAX);
    const brokerIds = Array.from({ length }, () => this.random.pick(this.runningBrokerIds));
    this.model.onTopicCreated(name, brokerIds);
    this.trace(`create ${name} #${this.model.logs.at(-1)!.incarnation} on ${brokerIds.join()}`);

    const replicasAssignments = brokerIds.map((brokerId) => [brokerId]);
    await this.operator.admin().createTopic({ name, replicasAssignments });
    await this.sleep(PROPAGATION_MS);
  }

  async produce(log: Log, count: number): Promise<void> {
    const { topic, partition, endOffset } = log;
    const records = Array.from({ length: count }, (_, index) => {
      const value = valueOf(log, endOffset + index).padEnd(this.plan.valueBytes);
      return { topic, partition, value };
    });
    log.endOffset += count;
    this.trace(`produce ${partitionName(log)} up to ${log.endOffset}`);

    await using producer = this.operator.producer({ batchSize: this.random.pick([1_500, 16_000]) });
    await producer.send(records);
  }

  async startApplication(): Promise<void> {
    const { plan, model, cluster } = this;
    model.onStarted(await this.check());
    this.trace("start the application");

    this.#startCount += 1;
    const machine = cluster.clientMachine(`app-${this.#startCount}`);
    const trace = (line: string): void => this.trace(line);
    this.application = new Application({ plan, model, cluster, machine, trace });
  }

  async restartApplication(method: "close" | "kill"): Promise<void> {
    this.trace(`${method} the application`);
    await this.application.stop(method);
    await this.sleep(PROPAGATION_MS);

    await this.startApplication();
  }
}
