import { resolvePlaceholders } from "@naru/broker/tools";
import type { ConfigEntry } from "@naru/config";

export type Environment = Readonly<Record<string, string | undefined>>;

/** The container's variables and files, from which a Kafka image derives further settings. */
export interface ImageContext {
  readonly environment: Environment;
  readonly readText: (path: string) => Promise<string>;
  readonly warn: (message: string) => void;
}

/** A listener on which this node accepts connections, or to which it connects. */
export interface Listener {
  /** The lower-case listener name, as used in `listener.name.<name>.` keys. */
  readonly name: string;
  readonly protocol: string;
  readonly role: "client" | "inter-broker" | "controller";
}

/** The effective values of configuration entries, before the broker validates them. */
export class Settings {
  readonly #values: ReadonlyMap<string, string>;

  constructor(entries: readonly ConfigEntry[]) {
    this.#values = new Map(
      resolvePlaceholders(entries).map(({ key, value }) => [key, value.trim()]),
    );
  }

  get(key: string): string | undefined {
    return this.#values.get(key);
  }

  list(key: string): string[] {
    return this.get(key)?.match(/[^,\s]+/g) ?? [];
  }

  get listeners(): Listener[] {
    const lowerCaseList = (key: string): string[] =>
      this.list(key).map((item) => item.toLowerCase());
    const protocols = new Map(
      lowerCaseList("listener.security.protocol.map").map(
        (pair) => pair.split(":") as [string, string],
      ),
    );
    const controllers = lowerCaseList("controller.listener.names");
    const [interBroker] = ["inter.broker.listener.name", "security.inter.broker.protocol"].flatMap(
      lowerCaseList,
    );
    const listenerNames = lowerCaseList("listeners").map((listener) => listener.replace(/:.*/, ""));

    return Array.from(new Set([...listenerNames, ...controllers]), (name) => ({
      name,
      protocol: (protocols.get(name) ?? name).toUpperCase(),
      role: controllers.includes(name)
        ? "controller"
        : name === interBroker
          ? "inter-broker"
          : "client",
    }));
  }

  /** Returns the SASL mechanisms that a listener accepts, and the one for connecting to it. */
  mechanismsOf({ name, protocol, role }: Listener): string[] {
    if (protocol !== "SASL_PLAINTEXT" && protocol !== "SASL_SSL") return [];
    const listenerKey = `listener.name.${name}.sasl.enabled.mechanisms`;
    const outgoing = {
      client: [],
      "inter-broker": this.list("sasl.mechanism.inter.broker.protocol"),
      controller: this.list("sasl.mechanism.controller.protocol"),
    }[role];
    const enabled = this.list(
      this.#values.has(listenerKey) ? listenerKey : "sasl.enabled.mechanisms",
    );
    return [...new Set([...enabled, ...outgoing])];
  }

  /** Returns each SASL mechanism of a listener that has no login module yet, with its key. */
  missingLoginModules(): { listener: Listener; mechanism: string; key: string }[] {
    return this.listeners
      .filter(({ name }) => !this.#values.has(`listener.name.${name}.sasl.jaas.config`))
      .flatMap((listener) =>
        this.mechanismsOf(listener).map((mechanism) => {
          const key = `listener.name.${listener.name}.${mechanism.toLowerCase()}.sasl.jaas.config`;
          return { listener, mechanism, key };
        }),
      )
      .filter(({ key }) => !this.#values.has(key));
  }
}

/** Resolves to the first path that exists. A file that is not readable as text also exists. */
export async function firstExisting(
  paths: readonly string[],
  { readText }: ImageContext,
): Promise<string | undefined> {
  for (const path of paths) {
    const exists = await readText(path).then(
      () => true,
      (error: unknown) => !isMissingFile(error),
    );
    if (exists) return path;
  }
  return undefined;
}

function isMissingFile(error: unknown): boolean {
  return error instanceof Error && "code" in error && error.code === "ENOENT";
}
