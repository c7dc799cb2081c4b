import { createHmac, randomBytes } from "node:crypto";
import { Kafka, type KafkaOptions } from "@naru/client";
import { silentLogger, type Runtime } from "@naru/runtime";

/** A changed password or ACL takes effect within this time. */
const CACHE_MS = 10_000;
const CACHED_MAX = 1_000;
const CONCURRENT_LOGINS = 8;
const LOGIN_TIMEOUT_MS = 10_000;

type Access = "read" | "write" | undefined;

interface KafkaUsersOptions {
  /** Client options for a SASL listener. */
  readonly client: KafkaOptions;
  readonly mechanism: "PLAIN" | "SCRAM-SHA-256" | "SCRAM-SHA-512";
  readonly topic: string;
  readonly runtime: Runtime;
}

/** Authenticates users against Kafka. All users may read, and the topic's writers may write. */
export function kafkaUsers(
  options: KafkaUsersOptions,
): (user: string, password: string) => Promise<Access> {
  const secret = randomBytes(32);
  const cache = new Map<string, Promise<Access>>();
  const queues: Promise<unknown>[] = Array.from({ length: CONCURRENT_LOGINS }, () =>
    Promise.resolve(),
  );
  return async (username, password) => {
    const key = createHmac("sha256", secret).update(`${username}:${password}`).digest("hex");
    if (cache.has(key)) return cache.get(key);
    if (cache.size >= CACHED_MAX)
      throw new Error(`more than ${CACHED_MAX} users are authenticating`);
    const access = queues.shift()!.then(() => accessOf(options, { username, password }));
    const forget = (): void => void cache.delete(key);
    cache.set(key, access);
    queues.push(
      access.then(
        (granted) => (granted ? options.runtime.clock.schedule(CACHE_MS, forget) : forget()),
        forget,
      ),
    );
    return access;
  };
}

async function accessOf(
  { client, mechanism, topic, runtime }: KafkaUsersOptions,
  credentials: { username: string; password: string },
): Promise<Access> {
  const kafka = new Kafka({
    ...client,
    runtime,
    logger: silentLogger,
    sasl: { mechanism, ...credentials },
  });
  try {
    const { authorizedOperations } = await kafka
      .admin()
      .describeTopic(topic, { includeAuthorizedOperations: true, timeoutMs: LOGIN_TIMEOUT_MS });
    return authorizedOperations?.includes("write") ? "write" : "read";
  } catch (error) {
    const { code } = error as { code?: string };
    if (code === "TOPIC_AUTHORIZATION_FAILED") return "read";
    if (code === "SASL_AUTHENTICATION_FAILED") return undefined;
    throw error;
  } finally {
    await kafka.close();
  }
}
