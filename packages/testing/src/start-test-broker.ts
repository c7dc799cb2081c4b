import { startBroker, type Broker, type BrokerOptions } from "@naru/broker";
import type { HookedBrokerOptions } from "@naru/broker/tools";
import { nodeRuntime } from "@naru/runtime/node";
import { checkOptionNames } from "./check-options.ts";
import { LinkedClients } from "./linked-clients.ts";
import { Observer } from "./observer.ts";
import { FETCH_MAX_WAIT_MS, RequestInterceptor } from "./request-interceptor.ts";
import type { TestKit, TestKitOptions } from "./test-kit.ts";
import { checkKitOptions, TestSession, TIMEOUT_MS } from "./test-session.ts";

/** Options for `startTestBroker`. */
export interface TestBrokerOptions
  extends TestKitOptions, Omit<BrokerOptions, "runtime" | "firstUser" | "configEntries"> {}

/** A broker for one test. `await using` closes it at the end of its scope. */
export interface TestBroker extends Broker, TestKit {}

const optionNames = Object.keys({
  topics: true,
  schemaRegistry: true,
  timeoutMs: true,
  fetchMaxWaitMs: true,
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
    timeoutMs = TIMEOUT_MS.real,
    fetchMaxWaitMs = FETCH_MAX_WAIT_MS,
    ...own
  } = options;
  const interceptor = new RequestInterceptor({
    rejectsUnknownKeys: true,
    fetchMaxWaitMs: () => fetchMaxWaitMs,
  });
  const hooked: HookedBrokerOptions = {
    ...own,
    config: { ...testConfig, ...own.config },
    testHooks: interceptor,
  };
  const broker = await startBroker(hooked);
  const runtime = nodeRuntime();
  const addresses = [
    ...broker.bootstrapServers.split(","),
    ...broker.advertisedListeners.map(({ host, port }) => `${host}:${port}`),
  ];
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
      { topics, schemaRegistry, dataDir: options.dataDir },
      broker.clientOptions(),
    );
    return Object.assign(broker, kit, { close });
  } catch (error) {
    await close();
    throw error;
  }
}
