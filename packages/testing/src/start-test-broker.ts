import { startBroker, type Broker, type BrokerOptions } from "@naru/broker";
import type { HookedBrokerOptions } from "@naru/broker/tools";
import { silentLogger } from "@naru/runtime";
import { nodeRuntime } from "@naru/runtime/node";
import { checkOptionNames } from "./check-options.ts";
import { containerConfig, hostListeners } from "./container-access.ts";
import { LinkedClients } from "./linked-clients.ts";
import { Observer } from "./observer.ts";
import { FETCH_MAX_WAIT_MS, RequestInterceptor } from "./request-interceptor.ts";
import type { TestKit, TestKitOptions } from "./test-kit.ts";
import { checkKitOptions, TestSession, TIMEOUT_MS } from "./test-session.ts";

/** Options for `startTestBroker`. */
export interface TestBrokerOptions
  extends TestKitOptions, Omit<BrokerOptions, "runtime" | "firstUser" | "configEntries"> {
  /**
   * Adds a listener at `containerBootstrapServers` that all containers on this machine can reach,
   * as can any machine with a route to Docker's bridge. It advertises `host.docker.internal`, or
   * the given name.
   */
  readonly containers?: boolean | string | undefined;
}

/** A broker for one test. `await using` closes it at the end of its scope. */
export interface TestBroker extends Broker, TestKit {}

const optionNames = Object.keys({
  topics: true,
  schemaRegistry: true,
  schemaRegistryPort: true,
  timeoutMs: true,
  fetchMaxWaitMs: true,
  containers: true,
  config: true,
  dataDir: true,
  memory: true,
  logger: true,
  host: true,
  insecureListen: true,
  port: true,
  security: true,
} satisfies Record<keyof TestBrokerOptions, true>);

const testConfig = {
  "group.initial.rebalance.delay.ms": 0,
  "naru.auto.create.topics.wait.ms": 5_000,
  // Creating Kafka's 50 partitions for each internal topic would take much of a short test.
  "offsets.topic.num.partitions": 1,
  "transaction.state.log.num.partitions": 1,
  "share.coordinator.state.topic.num.partitions": 1,
};

/**
 * Starts a broker on a free port, with methods to send records, wait for consumers and inject
 * faults. Rejects with a ConfigError if an option or configuration key is unknown.
 *
 * @example
 * ```ts
 * import { startTestBroker } from "naru/testing";
 *
 * await using broker = await startTestBroker({ topics: ["orders"] });
 * await broker.send({ topic: "orders", key: "1", value: "book" });
 * console.log(await broker.records("orders"));
 * ```
 */
export async function startTestBroker(options: TestBrokerOptions = {}): Promise<TestBroker> {
  checkOptionNames("startTestBroker", options, optionNames);
  checkKitOptions("startTestBroker", options);
  const {
    topics,
    schemaRegistry,
    schemaRegistryPort,
    timeoutMs = TIMEOUT_MS.real,
    fetchMaxWaitMs = FETCH_MAX_WAIT_MS,
    containers = false,
    ...brokerOptions
  } = options;
  const interceptor = new RequestInterceptor({
    fetchMaxWaitMs: () => fetchMaxWaitMs,
  });
  const optionsWithHooks: HookedBrokerOptions = {
    ...brokerOptions,
    logger: brokerOptions.logger ?? silentLogger,
    config: { ...testConfig, ...containerConfig(containers), ...brokerOptions.config },
    testHooks: interceptor,
  };
  const broker = await startBroker(optionsWithHooks);

  const listeners = hostListeners(broker);
  const servers = listeners.map(({ bound }) => bound);
  Object.defineProperty(broker, "bootstrapServers", { value: servers.join(",") });

  const runtime = nodeRuntime();
  const addresses = [...servers, ...listeners.flatMap(({ advertised }) => advertised ?? [])];
  const session = new TestSession({
    clock: runtime.clock,
    observer: new Observer(runtime, broker.clientOptions().sasl, () => addresses),
    interceptor,
    clients: new LinkedClients(broker.endpoints.map(({ port }) => port)),
    timeoutMs,
    runningNodeIds: () => [broker.nodeId],
    drive: (program) => program(),
  });
  const closeBroker = broker.close.bind(broker);
  let closing: Promise<void> | undefined;
  const close = (): Promise<void> =>
    (closing ??= session.close(async () => {
      await runtime.workers.close();
      await closeBroker();
    }));
  try {
    const kit = await session.open(
      { topics, schemaRegistry, schemaRegistryPort, dataDir: options.dataDir },
      broker.clientOptions(),
    );
    return Object.assign(broker, kit, { close });
  } catch (error) {
    await close();
    throw error;
  }
}
