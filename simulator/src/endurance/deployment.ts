import type { Admin } from "@naru/client";
import { messageOf, silentLogger } from "@naru/runtime";
import type { SimulatedRuntime } from "@naru/runtime/simulated";
import { Gateway } from "./gateway.ts";
import { LONG_JOB_MS, programs, type ProgramContext } from "./programs.ts";

/** Azure's load balancers drop a connection after this idle time. */
const GATEWAY_IDLE_MS = 240_000;
/** Time for the program to join its group and find its offsets. */
const WARM_UP_MS = 600_000;
/** A busy program's pauses stay below every idle limit. An idle program's fall on all sides. */
const PAUSE_MS_MAX = { busy: 200_000, idle: 3_600_000 };

export interface DeploymentPlan {
  readonly kind: string;
  readonly load: keyof typeof PAUSE_MS_MAX;
  readonly hasGateway: boolean;
  readonly intervals: Pick<ProgramContext, "fetch" | "session">;
  readonly bootstrapServers: string;
}

/** Runs one program on its own machine, and checks its deliveries and its group. */
export class Deployment {
  readonly findings: string[] = [];
  readonly gateway: Gateway;
  readonly #name: string;
  readonly #plan: DeploymentPlan;
  #sentCount = 0;
  #receivedCount = 0;

  constructor(sim: SimulatedRuntime, plan: DeploymentPlan) {
    const { kind, load, hasGateway } = plan;
    this.#plan = plan;
    this.#name = `${kind}.${load}.${hasGateway ? "gateway" : "direct"}`;
    this.gateway = new Gateway(sim.node(this.#name), hasGateway ? GATEWAY_IDLE_MS : Infinity);
  }

  async run(admin: Admin, durationMs: number): Promise<void> {
    const { clock, random } = this.gateway.runtime;
    await admin.createTopic({ name: this.#name });
    const send = await programs[this.#plan.kind]!(this.#context());
    await clock.after(WARM_UP_MS);
    const before = await this.#membership(admin);

    const endMs = clock.monotonicMs() + durationMs;
    while (clock.monotonicMs() < endMs && this.findings.length === 0) {
      await send(String(this.#sentCount)).catch((error: unknown) => this.#report(error));
      this.#sentCount += 1;
      const pauseMs = random.integer(PAUSE_MS_MAX[this.#plan.load]);
      await clock.after(Math.min(pauseMs, endMs - clock.monotonicMs()));
    }
    await clock.after(2 * LONG_JOB_MS);

    const after = await this.#membership(admin);
    if (after !== before) this.#report(`rebalance: ${before}, then ${after}`);
    if (this.#receivedCount !== this.#sentCount)
      this.#report(`received ${this.#receivedCount} of ${this.#sentCount} records`);
  }

  #context(): ProgramContext {
    const { bootstrapServers, intervals, hasGateway } = this.#plan;
    const onError = (error: unknown): void => this.#report(error);
    // Behind a gateway, a request on a dropped connection times out and may be logged.
    const logger = { ...silentLogger, error: onError, ...(!hasGateway && { warn: onError }) };

    return {
      ...intervals,
      name: this.#name,
      client: { bootstrapServers, runtime: this.gateway.runtime, logger },
      onError,
      onValue: (payload) => {
        const value = Number(String(payload));
        if (value === this.#receivedCount) this.#receivedCount += 1;
        else onError(`${value < this.#receivedCount ? "duplicate" : "unexpected"} record ${value}`);
      },
    };
  }

  /** Returns a description that changes with every rebalance, in each group protocol. */
  async #membership(admin: Admin): Promise<string> {
    const { requestCounts } = this.gateway;
    if (requestCounts.has("ShareGroupHeartbeat"))
      return `epoch ${(await admin.describeShareGroups([this.#name]))[0]!.groupEpoch}`;
    if (requestCounts.has("ConsumerGroupHeartbeat"))
      return `epoch ${(await admin.describeConsumerGroups([this.#name]))[0]!.groupEpoch}`;
    return `${requestCounts.get("JoinGroup") ?? 0} joins`;
  }

  #report(finding: unknown): void {
    const hours = this.gateway.runtime.clock.monotonicMs() / 3_600_000;
    this.findings.push(`${hours.toFixed(2)} h: ${this.#name}: ${messageOf(finding)}`);
  }
}
