import { Kafka, type Admin, type KafkaOptions, type Producer } from "@naru/client";
import { NetworkError, silentLogger, type ConnectAddress, type Runtime } from "@naru/runtime";
import { ClusterState } from "./cluster-state.ts";
import { intercept } from "./intercept.ts";
import { OWN_CLIENT_ID } from "./request-interceptor.ts";

/** The timeout of each request for the cluster state. */
const REQUEST_TIMEOUT_MS = 1_000;

/** Long enough for a slow disk. A retried CreateTopics request would fail with "already exists". */
const LONG_TIMEOUT_MS = 60_000;

/** The client behind the cluster's own methods. It avoids brokers whose metadata may be stale. */
export class Observer {
  readonly #runtime: Runtime;
  readonly #sasl: KafkaOptions["sasl"];
  readonly #upToDateBrokers: () => readonly string[];
  readonly #requestTimeoutMs: number;
  /** Keyed by the request timeout and the broker addresses that each client may connect to. */
  readonly #clients = new Map<string, Kafka>();
  readonly #producers = new Map<Kafka, Producer>();

  /** `upToDateBrokers` returns the addresses of the brokers whose metadata is current. */
  constructor(
    runtime: Runtime,
    sasl: KafkaOptions["sasl"],
    upToDateBrokers: () => readonly string[],
    { requestTimeoutMs = LONG_TIMEOUT_MS } = {},
  ) {
    this.#requestTimeoutMs = requestTimeoutMs;
    this.#sasl = sasl;
    this.#runtime = runtime;
    this.#upToDateBrokers = upToDateBrokers;
  }

  get kafka(): Kafka {
    return this.#clientWith(this.#requestTimeoutMs);
  }

  /** The admin client that creates topics. */
  get topicAdmin(): Admin {
    return this.#clientWith(LONG_TIMEOUT_MS).admin();
  }

  get producer(): Producer {
    const { kafka } = this;
    const producer = this.#producers.get(kafka) ?? kafka.producer({ lingerMs: 0 });
    this.#producers.set(kafka, producer);
    return producer;
  }

  async state(): Promise<ClusterState> {
    const admin = this.kafka.admin();
    const requestOptions = { timeoutMs: REQUEST_TIMEOUT_MS };
    const topics = await admin.listTopics({ listInternal: true, ...requestOptions });
    const names = topics.map(({ name }) => name);
    const [descriptions, cluster] = await Promise.all([
      names.length === 0 ? [] : admin.describeTopics(names, requestOptions),
      admin.describeCluster(requestOptions),
    ]);
    return new ClusterState(descriptions, cluster);
  }

  async close(): Promise<void> {
    for (const kafka of this.#clients.values()) await kafka.close({ timeoutMs: 0 });
  }

  #clientWith(requestTimeoutMs: number): Kafka {
    const addresses = this.#upToDateBrokers();
    const key = [requestTimeoutMs, ...addresses].join();
    const kafka = this.#clients.get(key) ?? this.#createClient(addresses, requestTimeoutMs);
    this.#clients.set(key, kafka);
    return kafka;
  }

  #createClient(addresses: readonly string[], requestTimeoutMs: number): Kafka {
    const { clock, crypto, disk, random, workers } = this.#runtime;
    const network = intercept(this.#runtime.network, (method, call, [address]) => {
      if (method !== "connect") return call();
      const { host, port } = address as ConnectAddress;
      if (addresses.includes(`${host}:${port}`)) return call();
      const message = `${host}:${port} is down, paused or cut off from the controller.`;
      return Promise.reject(new NetworkError(message, { code: "ECONNREFUSED" }));
    });
    return new Kafka({
      clientId: OWN_CLIENT_ID,
      sasl: this.#sasl,
      bootstrapServers: addresses,
      runtime: { clock, crypto, disk, network, random, workers },
      logger: silentLogger,
      retryBackoffMs: 10,
      reconnectBackoffMs: 10,
      requestTimeoutMs,
    });
  }
}
