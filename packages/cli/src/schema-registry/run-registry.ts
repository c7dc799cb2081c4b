import { once } from "node:events";
import type { KafkaOptions } from "@naru/client";
import { startSchemaRegistry } from "@naru/schema-registry";
import type { Io } from "../io.ts";
import { readCommandConfig, type Services } from "../services.ts";
import { kafkaAuthenticator } from "./kafka-authenticator.ts";
import type { ServerOptions } from "./schema-options.ts";

const SLOW_START_MS = 3_000;

/** Runs `schema-registry` until the process receives a signal. */
export async function runRegistry(
  options: ServerOptions,
  services: Services,
  io: Io,
): Promise<number> {
  const { host, port, topic, insecureListen, tlsCert, tlsKey, subjectAcls } = options;
  const { runtime, readText, stop } = services;
  if (tlsKey !== undefined && tlsCert === undefined)
    throw new Error("--tls-key requires --tls-cert.");
  if (subjectAcls && !options.authenticate)
    throw new Error("--subject-acls requires --authenticate.");

  const { settings, notes } = await readCommandConfig(options.commandConfig, services);
  for (const note of notes) io.err(note);
  const client = {
    ...settings,
    bootstrapServers: options.bootstrapServer ?? settings.bootstrapServers ?? "localhost:9092",
  };

  // Startup may wait a minute for Kafka, and has no state to save.
  const exit = (): never => process.exit(0);
  stop.addEventListener("abort", exit);
  const notice = runtime.clock.schedule(SLOW_START_MS, () =>
    io.err(`Waiting to read ${topic} from ${String(client.bootstrapServers)}.`),
  );

  await using registry = await startSchemaRegistry({
    ...client,
    runtime,
    host,
    port,
    topic,
    insecureListen,
    tls:
      tlsCert === undefined
        ? undefined
        : { cert: await readText(tlsCert), key: await readText(tlsKey ?? tlsCert) },
    authenticate: options.authenticate
      ? kafkaAuthenticator({
          client,
          mechanism: mechanismOf(settings),
          topic,
          subjectAcls,
          runtime,
        })
      : undefined,
  });
  notice.cancel();
  stop.removeEventListener("abort", exit);

  io.out(`The schema registry is at ${registry.url}.`);
  if (!stop.aborted) await once(stop, "abort");
  return 0;
}

function mechanismOf({
  sasl,
}: KafkaOptions): Parameters<typeof kafkaAuthenticator>[0]["mechanism"] {
  if (sasl !== undefined && "password" in sasl) return sasl.mechanism;
  throw new Error(
    "--authenticate requires a --command-config file with SASL PLAIN or SCRAM. Users authenticate with the same mechanism.",
  );
}
