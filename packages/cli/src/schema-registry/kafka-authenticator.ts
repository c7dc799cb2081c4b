import { createHmac, randomBytes } from "node:crypto";
import { Kafka, type AclOperation, type KafkaOptions } from "@naru/client";
import { authorizedTopicOperations, clusterBehind } from "@naru/client/tools";
import { silentLogger, type Runtime } from "@naru/runtime";
import type { SubjectChange } from "@naru/schema-registry";

/** A changed password or ACL takes effect within this time. */
const CACHE_MS = 10_000;
const CACHED_MAX = 1_000;
const CONCURRENT_LOGINS = 8;
const LOGIN_TIMEOUT_MS = 10_000;

/** The ACL that each change requires on the subject's topic. */
const requiredOperations = {
  register: "write",
  delete: "delete",
  configure: "alterConfigs",
} as const satisfies Record<SubjectChange["operation"], AclOperation>;

type Access = "read" | "write" | ((change: SubjectChange) => Promise<boolean>) | undefined;

interface Credentials {
  readonly username: string;
  readonly password: string;
}

interface AuthenticatorOptions {
  /** Client options for a SASL listener. */
  readonly client: KafkaOptions;
  readonly mechanism: "PLAIN" | "SCRAM-SHA-256" | "SCRAM-SHA-512";
  readonly topic: string;
  /** Also authorizes changes to a subject with the ACLs of the subject's topic. */
  readonly subjectAcls: boolean;
  readonly runtime: Runtime;
}

/** Authenticates users against Kafka. All users may read, and the topic's writers may write. */
export function kafkaAuthenticator(
  options: AuthenticatorOptions,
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
    const evict = (): void => void cache.delete(key);
    cache.set(key, access);
    queues.push(
      access.then(
        (granted) => (granted ? options.runtime.clock.schedule(CACHE_MS, evict) : evict()),
        evict,
      ),
    );
    return access;
  };
}

async function accessOf(options: AuthenticatorOptions, credentials: Credentials): Promise<Access> {
  const operations = await operationsOf(options, credentials);
  if (operations === undefined) return undefined;
  if (operations.includes("write")) return "write";
  if (!options.subjectAcls) return "read";
  // Each check opens a connection, so a user's checks run one at a time.
  let previous: Promise<unknown> = Promise.resolve();
  return async ({ operation, subject }) => {
    const topic = subject.replace(/(?<=.)-(key|value)$/, "");
    const granted = previous.then(() => operationsOf({ ...options, topic }, credentials));
    previous = granted.catch(() => undefined);
    return (await granted)?.includes(requiredOperations[operation]) ?? false;
  };
}

/** Returns a user's authorized operations on a topic, or undefined if the credentials are wrong. */
async function operationsOf(
  { client, mechanism, topic, runtime }: AuthenticatorOptions,
  credentials: Credentials,
): Promise<readonly string[] | undefined> {
  const kafka = new Kafka({
    ...client,
    runtime,
    logger: silentLogger,
    sasl: { mechanism, ...credentials },
  });

  try {
    const cluster = clusterBehind(kafka);
    return await cluster.withRetries("Metadata", () => authorizedTopicOperations(cluster, topic), {
      timeoutMs: LOGIN_TIMEOUT_MS,
    });
  } catch (error) {
    if ((error as { code?: string }).code === "SASL_AUTHENTICATION_FAILED") return undefined;
    throw error;
  } finally {
    await kafka.close();
  }
}
