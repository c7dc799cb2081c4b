import { startBroker, type BrokerOptions } from "@naru/broker";
import type { HookedBrokerOptions, InterceptedRequest } from "@naru/broker/tools";
import { Kafka } from "@naru/client";
import type { ErrorName } from "@naru/protocol";
import { silentLogger } from "@naru/runtime";
import { simulatedRuntime, type SimulatedRuntime } from "@naru/runtime/simulated";

const CLIENT_ID = "under-test";

/** A use of the client that sends the request, and resolves once the client has made progress. */
export type Operation = () => Promise<unknown>;

/** Makes a client send one kind of request. */
export interface Scenario {
  /** Prepares the client before any error is injected. The operation must be repeatable. */
  start(rig: ErrorRig): Operation | Promise<Operation>;
  /** Returns the failed response. Default: the broker's own, in which every item has failed. */
  fail?(request: InterceptedRequest, error: ErrorName): unknown;
  /** Returns whether a request of the API may be failed. Default: all. */
  matches?(request: InterceptedRequest): boolean;
  /** Handles the client's other requests. Default: the broker's handler. */
  handle?(request: InterceptedRequest): unknown;
  /** The only API whose requests count as a refresh. Default: both. */
  readonly lookup?: "Metadata" | "FindCoordinator";
  /** Codes that log a warning on their first occurrence, although the client recovers. */
  readonly loggedImmediately?: readonly ErrorName[];
  /** Codes that may persist without a warning or an error that names them. */
  readonly unreported?: readonly ErrorName[] | "all";
  readonly brokerConfig?: BrokerOptions["config"];
}

/** A broker with a topic "t" and a client in virtual time. The broker fails requests on demand. */
export class ErrorRig {
  readonly sim: SimulatedRuntime = simulatedRuntime({ seed: 1 });
  /** The client under test. */
  readonly kafka: Kafka;
  /** A client whose requests are neither failed nor recorded. */
  readonly helperClient: Kafka;
  /** The lines that the client has logged since `inject`. */
  readonly warnings: string[] = [];
  /** The client's requests after the first failed one. */
  readonly requests: InterceptedRequest[] = [];
  injectedCount = 0;
  readonly #scenario: Scenario;
  #fault: { api: string; error: ErrorName; times: number } | undefined;

  constructor(scenario: Scenario) {
    const bootstrapServers = "broker:9092";
    const runtime = this.sim.node("client");
    const warn = (line: string): void => void this.warnings.push(line);
    const logger = { ...silentLogger, warn, error: warn };
    this.#scenario = scenario;
    this.kafka = new Kafka({ bootstrapServers, runtime, logger, clientId: CLIENT_ID });
    this.helperClient = new Kafka({ bootstrapServers, runtime, logger: silentLogger });
  }

  /** Starts the broker and the scenario. */
  async start(): Promise<Operation> {
    const options: HookedBrokerOptions = {
      runtime: this.sim.node("broker"),
      dataDir: "/data",
      host: "broker",
      port: 9092,
      insecureListen: true,
      config: {
        "log.retention.ms": -1,
        "group.initial.rebalance.delay.ms": 0,
        "offsets.topic.num.partitions": 1,
        "transaction.state.log.num.partitions": 1,
        "share.coordinator.state.topic.num.partitions": 1,
        ...this.#scenario.brokerConfig,
      },
      testHooks: {
        starting() {},
        intercept: (request) => this.#intercept(request),
      },
    };
    await startBroker(options);
    await this.helperClient.admin().createTopic({ name: "t" });

    return this.#scenario.start(this);
  }

  /** Fails the client's next requests of an API. */
  inject(api: string, error: ErrorName, times: number): void {
    this.#fault = { api, error, times };
    this.warnings.length = 0;
  }

  clearFault(): void {
    this.#fault = undefined;
  }

  advanceTime(ms: number): Promise<void> {
    return this.sim.clock.after(ms);
  }

  #intercept(request: InterceptedRequest): unknown {
    if (request.context.clientId !== CLIENT_ID) return request.handle();
    if (this.injectedCount > 0) this.requests.push(request);

    const [scenario, fault] = [this.#scenario, this.#fault];
    const isDue = fault?.api === request.api && this.injectedCount < fault.times;
    if (!isDue || scenario.matches?.(request) === false) {
      return scenario.handle ? scenario.handle(request) : request.handle();
    }

    this.injectedCount += 1;
    return scenario.fail ? scenario.fail(request, fault.error) : request.fail(fault.error);
  }
}
