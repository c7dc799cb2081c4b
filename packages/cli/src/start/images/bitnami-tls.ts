import type { ConfigEntry } from "@naru/config";
import { bitnamiConfigPaths, type BitnamiVariables } from "./bitnami-variables.ts";
import { firstExisting, Settings, type ImageContext } from "./image-context.ts";

const SOURCE = "Bitnami's certs directory";
const PASSWORD = "KAFKA_CERTIFICATE_PASSWORD";
const TRUST_STORE = "KAFKA_TLS_TRUSTSTORE_FILE";

/** Returns the settings for the stores in Bitnami's certs directory, and for its TLS variables. */
export async function bitnamiTlsEntries(
  entries: readonly ConfigEntry[],
  variables: BitnamiVariables,
  context: ImageContext,
): Promise<ConfigEntry[]> {
  const settings = new Settings(entries);
  const listeners = settings.listeners.filter(({ protocol }) => protocol.endsWith("SSL"));
  if (listeners.length === 0) return [];
  const isPem = variables.get("KAFKA_TLS_TYPE")?.toUpperCase() === "PEM";
  const find = (file: string): Promise<string | undefined> =>
    firstExisting(bitnamiConfigPaths(`certs/kafka.${file}`, context.environment), context);
  const found: ConfigEntry[] = [];
  const add = (key: string, value: string | undefined, source = SOURCE): void => {
    if (value === undefined || settings.get(key) !== undefined) return;
    found.push({ key, value, source });
    variables.markApplied(source);
  };
  const addVariable = (key: string, name: string): void => add(key, variables.get(name), name);

  const keyStore = await find(isPem ? "keystore.pem" : "keystore.jks");
  if (
    settings.get("ssl.keystore.location") === undefined &&
    settings.get("ssl.keystore.key") === undefined
  ) {
    const key = isPem ? await find("keystore.key") : undefined;
    if (key !== undefined && keyStore !== undefined) {
      add("ssl.keystore.key", await context.readText(key));
      add("ssl.keystore.certificate.chain", await context.readText(keyStore));
    } else add("ssl.keystore.location", keyStore);
  }
  if (settings.get("ssl.truststore.certificates") === undefined) {
    if (variables.get(TRUST_STORE) !== undefined)
      addVariable("ssl.truststore.location", TRUST_STORE);
    else add("ssl.truststore.location", await find(isPem ? "truststore.pem" : "truststore.jks"));
  }
  for (const store of ["keystore", "truststore"]) {
    addVariable(`ssl.${store}.type`, "KAFKA_TLS_TYPE");
    if (!isPem) addVariable(`ssl.${store}.password`, PASSWORD);
  }
  addVariable("ssl.key.password", PASSWORD);

  // The general key applies only to SSL listeners. Bitnami requires client certificates by default.
  if (listeners.some(({ protocol }) => protocol === "SSL")) {
    if (variables.get("KAFKA_TLS_CLIENT_AUTH") !== undefined)
      addVariable("ssl.client.auth", "KAFKA_TLS_CLIENT_AUTH");
    else if (keyStore !== undefined) add("ssl.client.auth", "required");
  }
  for (const { name } of listeners)
    addVariable(
      `listener.name.${name}.ssl.client.auth`,
      `KAFKA_TLS_${name.toUpperCase()}_CLIENT_AUTH`,
    );
  return found;
}
