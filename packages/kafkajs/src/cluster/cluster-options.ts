import type { ClusterOptions } from "@naru/client/parts";
import type { RequestWatch } from "@naru/connection";
import { messageOf, type Clock, type Runtime, type TlsOptions } from "@naru/runtime";
import type { KafkaConfig, Logger } from "../../types/index.js";
import { check, isText } from "../errors/check.ts";
import { KafkaJSConnectionError } from "../errors/error-classes.ts";
import { requestFields } from "../errors/translate.ts";
import type { Events } from "../events.ts";
import { loginOf } from "./sasl.ts";

/** About 24 days, used when the timeout is disabled. */
const NO_TIMEOUT_MS = 2 ** 31 - 1;

/** Converts KafkaJS's client options, with its defaults, to the options of Naru's `Cluster`. */
export async function clusterOptions(
  { config, runtime, logger }: { config: KafkaConfig; runtime: Runtime; logger: Logger },
  events: Events,
): Promise<ClusterOptions> {
  const { brokers, ssl, sasl } = config;
  const clientId = config.clientId ?? "kafkajs";

  // The constructor copies its argument, which gives a string or an array numeric keys.
  check(
    Boolean(brokers) || !("0" in config),
    'Failed to connect: the Kafka constructor expects an object. Use new Kafka({ brokers: ["host:9092"] })',
  );

  return {
    runtime,
    clientId,
    logger: logger.namespace("Cluster"),
    bootstrapServers: await seedsOf(brokers),
    rebootstrap: typeof brokers === "function" ? () => seedsOf(brokers) : undefined,
    tls: ssl ? ((typeof ssl === "object" ? ssl : {}) as TlsOptions) : undefined,
    sasl: sasl ? loginOf(sasl, runtime, logger) : undefined,
    connectTimeoutMs: numberOf(config.connectionTimeout, 1_000),
    loginTimeoutMs: numberOf(config.authenticationTimeout, 10_000),
    renewLoginBeforeMs: numberOf(config.reauthenticationThreshold, 10_000),
    requestTimeoutMs:
      config.enforceRequestTimeout === false
        ? NO_TIMEOUT_MS
        : numberOf(config.requestTimeout, 30_000),
    connectionsMaxIdleMs: -1,
    metadataCrossCheck: config.metadataCrossCheck,
    // Short, because it adds to the backoff of `retry`.
    reconnectBackoffMaxMs: 200,
    watch: requestObserverOf(events, runtime.clock, clientId),
  };
}

/** Converts an option to an integer. KafkaJS accepts fractions and numeric strings. */
export function numberOf(input: number | string | null | undefined, fallback: number): number {
  const value = Number(input ?? fallback);
  return Number.isNaN(value) ? fallback : Math.trunc(value);
}

async function seedsOf(brokers: KafkaConfig["brokers"]): Promise<string[]> {
  let seeds: string[];
  try {
    seeds = typeof brokers === "function" ? await brokers() : brokers;
  } catch (cause) {
    const error = new KafkaJSConnectionError(
      `Failed to connect: "config.brokers" threw: ${messageOf(cause)}`,
    );
    throw Object.assign(error, { cause });
  }
  check(seeds, "Failed to connect: brokers should not be null");
  check(Array.isArray(seeds), `Failed to connect: brokers is a ${typeof seeds}, expected an array`);
  check(seeds.length > 0, "Failed to connect: brokers array is empty");
  const at = seeds.findIndex((seed) => !isText(seed) || seed === "");
  check(at === -1, `Failed to connect: broker at index ${at} is invalid "${typeof seeds[at]}"`);
  return seeds.flatMap((seed) => seed.split(","));
}

function requestObserverOf(events: Events, clock: Clock, clientId: string): RequestWatch {
  return {
    answered(request, size) {
      if (!events.hasListeners("REQUEST")) return;
      const duration = clock.nowMs() - request.sentAtMs;
      events.emit("REQUEST", { ...requestFields(request), clientId, size, duration });
    },
    timedOut: (request) => events.emit("REQUEST_TIMEOUT", { ...requestFields(request), clientId }),
    queueChanged: (broker, queueSize) =>
      events.emit("REQUEST_QUEUE_SIZE", { broker, clientId, queueSize }),
  };
}
