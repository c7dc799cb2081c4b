import { once } from "node:events";
import type { KafkaOptions } from "@naru/client";
import { startSchemaRegistry } from "@naru/schema-registry";
import type { Io } from "../io.ts";
import { readCommandConfig, serverOf, type Services } from "../services.ts";
import { kafkaAuthenticator } from "./kafka-authenticator.ts";
import type { ServerOptions } from "./schema-options.ts";

const SLOW_START_MS = 3_000;

/** Runs `schema-registry` until the process receives a signal. */
export async function runRegistry(
  options: ServerOptions,
  services: Services,
  io: Io,
): Promise<number> {
  const { host, port, topic, insecureListen, tlsCert, tlsKey, tokenFile, subjectAcls } = options;
  const { runtime, readText, stop } = services;
  if (tlsKey !== undefined && tlsCert === undefined)
    throw new Error("--tls-key requires --tls-cert.");

  const { settings, notes } = await readCommandConfig(options.commandConfig, services);
  for (const note of notes) io.err(note);
  const client = {
    ...settings,
    bootstrapServers: serverOf(options, settings),
  };

  const mechanism = loginMechanism(options, settings);
  if (subjectAcls && mechanism === undefined)
    throw new Error("--subject-acls requires --authenticate.");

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
    token: tokenFile === undefined ? undefined : (await readText(tokenFile)).trim(),
    authenticate:
      mechanism && kafkaAuthenticator({ client, mechanism, topic, subjectAcls, runtime }),
  });
  notice.cancel();
  stop.removeEventListener("abort", exit);

  io.out(`The schema registry is at ${registry.url}.`);
  if (mechanism !== undefined)
    io.out("Clients authenticate with the name and password of a Kafka user.");
  if (!stop.aborted) await once(stop, "abort");
  return 0;
}

/** Returns the mechanism with which clients authenticate as Kafka users, if they do. */
function loginMechanism(
  { authenticate, tokenFile, insecureListen }: ServerOptions,
  { sasl }: KafkaOptions,
): Parameters<typeof kafkaAuthenticator>[0]["mechanism"] | undefined {
  if (!authenticate && (tokenFile !== undefined || insecureListen)) return undefined;
  if (sasl !== undefined && "password" in sasl) return sasl.mechanism;
  if (!authenticate) return undefined;
  throw new Error(
    "--authenticate requires a --command-config file with SASL PLAIN or SCRAM. Users authenticate with the same mechanism.",
  );
}
