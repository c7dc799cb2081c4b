import { ConfigError } from "@naru/config";

/** Environment variables, such as `process.env`. */
export type Environment = Readonly<Record<string, string | undefined>>;

/** One value, under the name that `application.properties` would give it: `a.b[0]`. */
export interface SpringProperty {
  readonly name: string;
  readonly value: string;
  /** The file and line, or the environment variable. */
  readonly source: string;
}

/** One document of a file, or the environment, with Spring's relaxed matching of names. */
export class PropertySource {
  readonly properties: readonly SpringProperty[];
  readonly isEnvironment: boolean;
  readonly #exact: ReadonlyMap<string, SpringProperty>;
  readonly #relaxed = new Map<string, SpringProperty>();

  constructor(properties: readonly SpringProperty[], { isEnvironment = false } = {}) {
    this.#exact = new Map(properties.map((property) => [property.name, property]));
    this.properties = [...this.#exact.values()];
    this.isEnvironment = isEnvironment;
    for (const property of this.properties.toReversed()) {
      this.#relaxed.set(relaxedName(property.name), property);
      if (isEnvironment) this.#relaxed.set(relaxedName(toDottedName(property.name)), property);
    }
  }

  static ofEnvironment(env: Environment): PropertySource {
    const properties = Object.entries(env).flatMap(([name, value]) =>
      value === undefined ? [] : [{ name, value, source: name }],
    );
    return new PropertySource(properties, { isEnvironment: true });
  }

  /** Finds `group-id` under any of its spellings, such as `groupId` or `GROUP_ID`. */
  find(name: string): SpringProperty | undefined {
    const found = this.#exact.get(name) ?? this.#relaxed.get(relaxedName(name));
    if (found !== undefined || !this.isEnvironment) return found;
    return this.#relaxed.get(relaxedName(toDottedName(name)));
  }

  /** Finds a name as it is spelled, or as an environment variable in upper case. */
  findExact(name: string): SpringProperty | undefined {
    const found = this.#exact.get(name);
    if (found !== undefined || !this.isEnvironment) return found;
    const variable = name.replaceAll(/[.-]/g, "_");
    return this.#exact.get(variable) ?? this.#exact.get(variable.toUpperCase());
  }

  /** Finds a comma-separated value, or the items `name[0]`, `name[1]`, ... joined by commas. */
  findList(name: string): SpringProperty | undefined {
    const whole = this.find(name);
    if (whole !== undefined) return whole;
    const items: SpringProperty[] = [];
    for (let item; (item = this.find(`${name}[${items.length}]`));) items.push(item);
    return items[0] && { ...items[0], value: items.map(({ value }) => value).join(",") };
  }
}

/** Sources in order of precedence: the first one that has a property wins. */
export type Sources = readonly PropertySource[];

/** Finds a list or a single value in the first source that has it. */
export function findFirst(sources: Sources, name: string): SpringProperty | undefined {
  return sources.map((source) => source.findList(name)).find((found) => found !== undefined);
}

/** Splits a name at dots and brackets. An element in brackets keeps its dots. */
export function elementsOf(name: string): string[] {
  return Array.from(name.matchAll(/\[(\[[^\]]*\]|[^\]]*)\]|[^.[]+/g), (match) => {
    return match[1] ?? match[0];
  });
}

/** Returns the form in which Spring compares names: lower case letters and digits, and dots. */
export function relaxedName(name: string): string {
  return elementsOf(name)
    .map((element) => element.toLowerCase().replaceAll(/[^\p{L}\d]/gu, ""))
    .join(".");
}

/** Returns the error for a property that prevents reading the rest of the configuration. */
export function invalidProperty({ name, source }: SpringProperty, problem: string): ConfigError {
  return new ConfigError([{ key: name, source, problem }]);
}

/** Reports a property that is ignored. */
export type Warn = (property: SpringProperty, message: string) => void;

function toDottedName(name: string): string {
  return name.replaceAll(/[_-]/g, ".");
}
