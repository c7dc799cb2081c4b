import { messageOf, silentLogger } from "@naru/runtime";
import type { ClientMachine, Cluster } from "@naru/testing";
import { DRIVERS, type Driver } from "./drivers.ts";
import type { Delivery, Model } from "./model.ts";
import type { Plan } from "./plan.ts";

/** A missing ACL may end a consume loop, fail a listener's start, or crash the drop-in. */
const AUTHORIZATION_ERROR = /authoriz/i;

interface ApplicationOptions {
  readonly plan: Plan;
  readonly model: Model;
  readonly cluster: Cluster;
  readonly machine: ClientMachine;
  readonly trace: (line: string) => void;
}

/** One process of the application. It reports each handler call to the model. */
export class Application {
  readonly driver: Driver;
  hasStarted = false;
  hasCrashed = false;
  /** Overrides the duration of the next handler call. */
  nextHandlerMs: number | undefined;
  readonly #options: ApplicationOptions;
  #isStopping = false;

  constructor(options: ApplicationOptions) {
    const { plan, model, cluster, machine, trace } = options;
    const log = (line: string): void => trace(`  log: ${line}`);
    const onCrash = (error: unknown): void => {
      this.hasCrashed = true;
      this.#checkError(error);
    };

    this.#options = options;
    this.driver = DRIVERS[plan.api]({
      plan,
      cluster,
      runtime: machine.runtime,
      logger: { ...silentLogger, warn: log, error: log },
      handle: (records) => this.#handle(records),
      onRevoked: (partitions = model.logs) => model.onRevoked(partitions),
      onError: (error) => this.#checkError(error),
      onCrash,
    });
    this.driver.started.then(() => (this.hasStarted = true), onCrash);
  }

  async stop(method: "close" | "kill"): Promise<void> {
    this.#isStopping = true;
    if (method === "close") await this.driver.close();
    this.#options.machine.kill();
  }

  async #handle(records: readonly Delivery[]): Promise<void> {
    const { plan, model, machine } = this.#options;
    const durationMs = this.nextHandlerMs ?? plan.handlerMs;
    this.nextHandlerMs = undefined;

    model.onDelivered(records);
    if (durationMs > 0) await machine.runtime.clock.after(durationMs);
    model.onHandled(records);
  }

  #checkError(error: unknown): void {
    if (this.#isStopping) return;

    const message = messageOf(error);
    this.#options.trace(`  error: ${message}`);
    if (!AUTHORIZATION_ERROR.test(message))
      this.#options.model.violations.push(`error: ${message}`);
  }
}
