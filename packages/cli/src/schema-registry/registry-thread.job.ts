import { randomUUID } from "node:crypto";
import { parentPort, workerData } from "node:worker_threads";
import type { LogLevel } from "@naru/runtime";
import { nodeRuntime } from "@naru/runtime/node";
import { startSchemaRegistry } from "@naru/schema-registry";
import { startIdsAtClock } from "@naru/schema-registry/tools";
import { addressText } from "../name-of.ts";
import { kafkaAuthenticator } from "./kafka-authenticator.ts";
import type { RegistryThreadData } from "./registry-thread.ts";
import { REGISTRY_PORT, SCHEMAS_TOPIC } from "./schema-options.ts";

async function serve({
  client,
  users,
  tls,
  logPort,
  publicHost,
  subjectAcls,
  isInMemory,
  port = REGISTRY_PORT,
}: RegistryThreadData): Promise<void> {
  const runtime = nodeRuntime();
  const accessOf =
    users &&
    kafkaAuthenticator({
      client: users,
      mechanism: "SCRAM-SHA-512",
      topic: SCHEMAS_TOPIC,
      subjectAcls,
      runtime,
    });
  // The console reads schemas with a password that exists only in this process.
  const consolePassword = randomUUID();
  const isConsole = (password: string): boolean =>
    runtime.crypto.isEqual(Buffer.from(password), Buffer.from(consolePassword));
  const logAt = (level: LogLevel) => (message: string) => logPort.postMessage([level, message], []);

  const logger = {
    error: logAt("error"),
    warn: logAt("warn"),
    info: logAt("info"),
    debug: logAt("debug"),
  };

  if (isInMemory) await startIdsAtClock({ ...client, logger, runtime }, SCHEMAS_TOPIC);
  const registry = await startSchemaRegistry({
    ...client,
    logger,
    runtime,
    tls,
    port,
    host: publicHost === undefined ? "localhost" : "",
    authenticate:
      accessOf && ((user, password) => (isConsole(password) ? "read" : accessOf(user, password))),
  });

  const url = registry.url.replace(/localhost:(\d+)/, (_, boundPort) =>
    addressText({ host: publicHost ?? "localhost", port: Number(boundPort) }),
  );
  parentPort!.postMessage(
    { url, ...(users && { ssl: users.ssl, basicAuthUserInfo: `console:${consolePassword}` }) },
    [],
  );
}

// A rejection ends the thread, and the parent reports the error.
void serve(workerData as RegistryThreadData);
