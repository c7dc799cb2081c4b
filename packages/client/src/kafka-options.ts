import { ConfigError, readOptions } from "@naru/config";
import type { SaslOptions } from "@naru/connection";
import { advise, type Logger, type Runtime, type TlsOptions } from "@naru/runtime";
import {
  nodeRuntime,
  stderrLogger,
  withCustomSockets,
  type CreateSocket,
} from "@naru/runtime/node";
import { Cluster, type ClusterOptions } from "./cluster/cluster.ts";
import { completeLogger } from "./complete-logger.ts";
import type { ClientKeyOptions, ConsumerKeyOptions } from "./generated/options.ts";
import { clientConfigs } from "./options/client-configs.ts";
import { kafkaOptionHint } from "./options/option-hints.ts";
import type { ProducerOptions } from "./producer/producer-options.ts";

/** Connection options, and defaults for the producers and consumers of a `Kafka`. */
export interface KafkaOptions extends ClientKeyOptions {
  /** Enables TLS. Pass true for the default CAs, or `ca`, `cert` and `key` as in `node:tls`. */
  readonly ssl?: boolean | TlsOptions | undefined;
  /** SASL mechanism and credentials. */
  readonly sasl?: SaslOptions | undefined;
  /**
   * Opens the socket of each broker connection, for example through a proxy or an SSH tunnel. The
   * client adds TLS, and verifies the broker's host name. Replaces the network of `runtime`.
   */
  readonly createSocket?: CreateSocket | undefined;
  /** A logger such as `console` or pino. By default, warnings are written to stderr. */
  readonly logger?: Logger | undefined;
  /** Clock, network and randomness. Tests can pass a simulated runtime to use virtual time. */
  readonly runtime?: Runtime | undefined;
  /** Defaults for producers. */
  readonly producer?: ProducerOptions | undefined;
  /** Defaults for consumers. */
  readonly consumer?: ConsumerKeyOptions | undefined;
  /** Listener and template settings from `fromSpring`, by Spring's names. Clients ignore them. */
  readonly spring?: Readonly<Record<string, string>> | undefined;
  /** Settings from `fromProperties` or `fromSpring`, to pass to `new SchemaRegistryClient`. */
  readonly schemaRegistry?: { readonly properties: Readonly<Record<string, string>> } | undefined;
}

/** Creates the `Cluster` for these options. `endpoints` selects brokers or controllers. */
export function clusterOf(
  options: KafkaOptions,
  endpoints: ClusterOptions["endpoints"] = "brokers",
): Cluster {
  rejectAddresses(options);

  const { ssl, sasl, logger, runtime, createSocket, ...rest } = options;
  const { producer: _p, consumer: _c, spring: _s, schemaRegistry: _r, ...keys } = rest;
  const { values, notes } = readOptions(clientConfigs, keys, {
    place: "Kafka options",
    hintFor: kafkaOptionHint,
  });

  const cluster = new Cluster({
    ...values,
    endpoints,
    connectTimeoutMs: values.socketConnectionSetupTimeoutMs,
    retry: {
      backoffMs: values.retryBackoffMs,
      backoffMaxMs: values.retryBackoffMaxMs,
      timeoutMs: values.defaultApiTimeoutMs,
    },
    runtime: runtimeOf(runtime ?? nodeRuntime(), createSocket),
    logger: completeLogger(logger ?? stderrLogger(), stderrLogger()),
    tls: ssl === true ? {} : ssl === false ? undefined : ssl,
    sasl,
  });

  for (const note of notes) advise(cluster, "NARU_CONFIGURATION", note);
  return cluster;
}

/** Rejects broker addresses in place of the options, without quoting a URL's password. */
function rejectAddresses(options: unknown): void {
  const isString = typeof options === "string";
  if (!(isString || Array.isArray(options)) || options.length === 0) return;

  const problem =
    `found ${isString ? "a string" : "an array"}, expected an object. ` +
    'Use new Kafka({ bootstrapServers: "host:9092" }).';
  throw new ConfigError([{ key: "bootstrapServers", source: "Kafka options", problem }]);
}

function runtimeOf(runtime: Runtime, createSocket: CreateSocket | undefined): Runtime {
  if (createSocket === undefined) return runtime;
  if (typeof createSocket === "function") return withCustomSockets(runtime, createSocket);

  const problem = `createSocket is of type ${typeof createSocket}, expected a function that returns a socket.`;
  throw new ConfigError([{ key: "createSocket", source: "Kafka options", problem }]);
}
