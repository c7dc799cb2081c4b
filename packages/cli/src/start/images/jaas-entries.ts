import { ConfigError, type ConfigEntry } from "@naru/config";
import { messageOf } from "@naru/runtime";
import { bitnamiConfigPaths } from "./bitnami-variables.ts";
import { firstExisting, Settings, type Environment, type ImageContext } from "./image-context.ts";
import { formatLoginModule, loginModuleOf, parseJaasFile } from "./jaas-file.ts";
import type { JaasSections, LoginModule } from "./jaas-file.ts";

const JAAS_PROPERTY = "java.security.auth.login.config";

/** Returns the path of the JAAS file that KAFKA_OPTS names. */
export function jaasPathIn(environment: Environment): string | undefined {
  // Java accepts a second equals sign, and a URL in place of the path.
  return systemProperties(environment)
    .get(JAAS_PROPERTY)
    ?.replace(/^=?(file:(\/\/)?)?/, "");
}

/**
 * Returns `sasl.jaas.config` from the JAAS file for each listener and mechanism that lacks one. As
 * in Kafka, the section `<listener>.KafkaServer` replaces `KafkaServer`.
 */
export async function jaasEntries(
  entries: readonly ConfigEntry[],
  context: ImageContext,
): Promise<ConfigEntry[]> {
  const { environment, warn } = context;
  const missing = new Settings(entries).missingLoginModules();
  const configuredPath = jaasPathIn(environment);
  if (missing.length === 0) {
    if (configuredPath !== undefined)
      warn(
        "The JAAS file in KAFKA_OPTS is not applied, because no SASL listener lacks sasl.jaas.config.",
      );
    return [];
  }

  const candidates = [
    configuredPath ?? [],
    bitnamiConfigPaths("kafka_jaas.conf", environment),
  ].flat();
  const source = await firstExisting(candidates, context);
  if (source === undefined) {
    if (configuredPath !== undefined)
      warn(`The JAAS file in KAFKA_OPTS is not applied, because ${configuredPath} does not exist.`);
    return [];
  }

  const sections = await readSections(source, context);
  return missing.flatMap(({ listener, mechanism, key }) => {
    const section = sections.get(`${listener.name}.KafkaServer`) ?? sections.get("KafkaServer");
    const className = loginModuleOf(mechanism);
    const modules = section?.filter((module) => module.className === className) ?? [];
    if (className === undefined || modules.length === 0) {
      warn(
        `${source} is not applied to ${mechanism} on listener ${listener.name.toUpperCase()}. Expected Kafka's own ` +
          `login module in the section ${listener.name}.KafkaServer or KafkaServer.`,
      );
      return [];
    }

    const options = mergedOptions(modules, { source, environment });
    return { key, value: formatLoginModule({ className, options }), source };
  });
}

async function readSections(
  source: string,
  { readText, warn }: ImageContext,
): Promise<JaasSections> {
  let sections: JaasSections;
  try {
    sections = parseJaasFile(await readText(source));
  } catch (cause) {
    const problem = `The JAAS file cannot be read: ${messageOf(cause)}`;
    throw new ConfigError([{ key: JAAS_PROPERTY, source, problem }], { cause });
  }

  const supported = ["PLAIN", "SCRAM-SHA-512", "OAUTHBEARER"].map(loginModuleOf);
  for (const [name, modules] of sections) {
    if (!/(^|\.)KafkaServer$/.test(name)) continue;
    for (const { className } of modules.filter((module) => !supported.includes(module.className)))
      warn(
        `${source}: the login module ${className} in ${name} is not applied. Naru cannot load Java classes.`,
      );
  }

  return sections;
}

/** As in Kafka, the first module that has an option wins. Java expands `${system.property}`. */
function mergedOptions(
  modules: readonly LoginModule[],
  { source, environment }: { readonly source: string; readonly environment: Environment },
): Map<string, string> {
  const properties = systemProperties(environment);
  const merged = new Map<string, string>();
  for (const [name, value] of modules.flatMap(({ options }) => [...options])) {
    const expand = (_: string, property: string): string => {
      const found = properties.get(property);
      if (found !== undefined) return found;
      const problem = `The JAAS option ${name} refers to a system property that is not set. Set it with -D in KAFKA_OPTS.`;
      throw new ConfigError([{ key: JAAS_PROPERTY, source, problem }]);
    };
    if (!merged.has(name)) merged.set(name, value.replaceAll(/\$\{([^}]+)\}/g, expand));
  }
  return merged;
}

function systemProperties(environment: Environment): Map<string, string> {
  const options = (environment["KAFKA_OPTS"] ?? "").matchAll(
    /(?<![^\s"'])-D([^\s=]+)=["']?([^\s"']*)/g,
  );
  return new Map(Array.from(options, ([, name = "", value = ""]) => [name, value]));
}
