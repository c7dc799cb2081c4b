import type { ConfigEntry, ConfigProblem } from "@naru/config";

/** Java's key for each of librdkafka's, followed by other keys that take precedence. */
const javaKeys: Readonly<Record<string, readonly string[]>> = {
  "metadata.broker.list": ["bootstrap.servers"],
  "sasl.mechanisms": ["sasl.mechanism"],
  "ssl.ca.location": ["ssl.truststore.location", "ssl.truststore.certificates"],
};

const CREDENTIAL_KEYS = ["sasl.username", "sasl.password"];
const LOGIN_MODULE = "org.apache.kafka.common.security.plain.PlainLoginModule";

interface Translation {
  readonly entries: readonly ConfigEntry[];
  /** The missing half of a user name and a password. */
  readonly problems: readonly ConfigProblem[];
}

/** Replaces librdkafka's connection keys with Java's, unless the file also sets Java's. */
export function withJavaKeys(entries: readonly ConfigEntry[]): Translation {
  const renamed = entries
    // "probe" selects the default CAs.
    .filter(({ key, value }) => key !== "ssl.ca.location" || value.trim() !== "probe")
    .map((entry) => {
      const keys = Object.hasOwn(javaKeys, entry.key) ? javaKeys[entry.key]! : [entry.key];
      return keys.some((key) => find(entries, key)) ? entry : { ...entry, key: keys[0]! };
    });

  return withJaasConfig(renamed);
}

function withJaasConfig(entries: readonly ConfigEntry[]): Translation {
  const [username, password] = CREDENTIAL_KEYS.map((key) => find(entries, key));
  const first = username ?? password;
  const usesToken = /OAUTHBEARER|AWS_MSK_IAM/.test(find(entries, "sasl.mechanism")?.value ?? "");
  if (first === undefined || usesToken || find(entries, "sasl.jaas.config"))
    return { entries, problems: [] };

  const { source } = first;
  const others = entries.filter(({ key }) => !CREDENTIAL_KEYS.includes(key));
  if (username === undefined || password === undefined) {
    const key = CREDENTIAL_KEYS.find((each) => each !== first.key)!;
    const problem = `${first.key} is set, but ${key} is not. Set both.`;
    return { entries: others, problems: [{ key, source, problem }] };
  }

  const value = `${LOGIN_MODULE} required username=${quote(username)} password=${quote(password)};`;
  return { entries: [...others, { key: "sasl.jaas.config", value, source }], problems: [] };
}

/** Returns the last entry of a key, unless its value is empty. */
function find(entries: readonly ConfigEntry[], key: string): ConfigEntry | undefined {
  const entry = entries.findLast((each) => each.key === key);
  return entry?.value.trim() === "" ? undefined : entry;
}

function quote({ value }: ConfigEntry): string {
  return `"${value.replaceAll(/["\\]/g, "\\$&")}"`;
}
