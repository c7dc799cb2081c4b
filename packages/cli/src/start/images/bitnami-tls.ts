import type { ConfigEntry } from "@naru/config";
import { bitnamiConfigPaths, type BitnamiVariables } from "./bitnami-variables.ts";
import { firstExisting, Settings, type ImageContext } from "./image-context.ts";

const SOURCE = "Bitnami's certs directory";
const TYPE = "KAFKA_TLS_TYPE";
const PASSWORD = "KAFKA_CERTIFICATE_PASSWORD";
const TRUST_STORE = "KAFKA_TLS_TRUSTSTORE_FILE";
const CLIENT_AUTH = "KAFKA_TLS_CLIENT_AUTH";

/** A setting that applies if it has a value and is not configured explicitly. */
type Candidate = readonly [key: string, value: string | undefined, source?: string];

/** Returns the settings for the stores in Bitnami's certs directory, and for its TLS variables. */
export async function bitnamiTlsEntries(
  entries: readonly ConfigEntry[],
  variables: BitnamiVariables,
  context: ImageContext,
): Promise<ConfigEntry[]> {
  const settings = new Settings(entries);
  const listeners = settings.listeners.filter(({ protocol }) => protocol.endsWith("SSL"));
  if (listeners.length === 0) return [];
  const isSet = (key: string): boolean => settings.get(key) !== undefined;
  const variable = (key: string, name: string): Candidate => [key, variables.get(name), name];
  const isPem = variables.get(TYPE)?.toUpperCase() === "PEM";
  const extension = isPem ? "pem" : "jks";
  const keyStore = await certsFile(`keystore.${extension}`, context);
  const trustStore = await certsFile(`truststore.${extension}`, context);

  const candidates = [variable("ssl.key.password", PASSWORD)];
  if (!["ssl.keystore.location", "ssl.keystore.key"].some(isSet))
    candidates.push(...(await keyCandidates(keyStore, isPem, context)));
  if (!isSet("ssl.truststore.certificates"))
    candidates.push(orElse(variable("ssl.truststore.location", TRUST_STORE), trustStore));
  for (const store of ["keystore", "truststore"]) {
    candidates.push(variable(`ssl.${store}.type`, TYPE));
    if (!isPem) candidates.push(variable(`ssl.${store}.password`, PASSWORD));
  }
  // The general key applies only to SSL listeners. Bitnami requires client certificates by default.
  if (listeners.some(({ protocol }) => protocol === "SSL"))
    candidates.push(orElse(variable("ssl.client.auth", CLIENT_AUTH), keyStore && "required"));
  for (const { name } of listeners) {
    const key = `listener.name.${name}.ssl.client.auth`;
    candidates.push(variable(key, `KAFKA_TLS_${name.toUpperCase()}_CLIENT_AUTH`));
  }
  const applied = candidates.flatMap(([key, value, source = SOURCE]) =>
    value === undefined || isSet(key) ? [] : { key, value, source },
  );
  variables.markApplied(...applied.map(({ source }) => source));
  return applied;
}

function orElse(candidate: Candidate, fallback: string | undefined): Candidate {
  return candidate[1] === undefined ? [candidate[0], fallback] : candidate;
}

/** Returns the key store settings. With PEM, the private key can be in a separate file. */
async function keyCandidates(
  keyStore: string | undefined,
  isPem: boolean,
  context: ImageContext,
): Promise<Candidate[]> {
  const key = isPem ? await certsFile("keystore.key", context) : undefined;
  if (key === undefined || keyStore === undefined) return [["ssl.keystore.location", keyStore]];
  return [
    ["ssl.keystore.key", await context.readText(key)],
    ["ssl.keystore.certificate.chain", await context.readText(keyStore)],
  ];
}

function certsFile(name: string, context: ImageContext): Promise<string | undefined> {
  return firstExisting(bitnamiConfigPaths(`certs/kafka.${name}`, context.environment), context);
}
