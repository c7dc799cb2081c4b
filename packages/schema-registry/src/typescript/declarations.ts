/** Whether a type describes the values that a serde accepts or those that it returns. */
export type Side = "input" | "output";

/** A property of an object type. */
export interface Property {
  readonly name: string;
  readonly type: string;
  readonly isOptional?: boolean;
  readonly doc?: string | undefined;
}

/** The global types that declarations use, and therefore must not shadow. */
const GLOBALS = ["Buffer", "Date", "Uint8Array"];

/** The exported type aliases of one TypeScript module. */
export class Declarations {
  readonly #namesByKey = { input: new Map<unknown, string>(), output: new Map<unknown, string>() };
  readonly #names = new Set(GLOBALS);
  readonly #printers: (() => string)[] = [];

  /** Declares a type once for each key, and returns its name. A name in use gets a number. */
  declare(
    { key, name, side, doc }: { key: unknown; name: string; side: Side; doc?: string | undefined },
    define: () => string,
  ): string {
    const existingName = this.#namesByKey[side].get(key);
    if (existingName !== undefined) return existingName;
    let uniqueName = typeName(name, side);
    for (let count = 2; this.#names.has(uniqueName); count += 1)
      uniqueName = typeName(name + count, side);
    this.#names.add(uniqueName);
    this.#namesByKey[side].set(key, uniqueName);
    this.#printers.push(() => `${comment(doc)}export type ${uniqueName} = ${define()};`);
    return uniqueName;
  }

  /** Gives a type another name, unless it has that name already. */
  alias({ name, side }: { name: string; side: Side }, type: string): void {
    if (type !== typeName(name, side)) this.declare({ key: Symbol(), name, side }, () => type);
  }

  /** Returns the declarations since the last call. */
  flush(): string[] {
    // Printing a type declares the types that it uses, and the iteration then reaches them too.
    const texts = Array.from(this.#printers, (print) => print());
    this.#printers.length = 0;
    return texts;
  }
}

/** Prints an object type. `indexType` is the type of its index signature. */
export function objectType(properties: readonly Property[], indexType?: string): string {
  if (properties.length === 0)
    return indexType === undefined ? "object" : `{ [key: string]: ${indexType} }`;
  const members = properties.map(({ name, type, isOptional, doc }) => {
    const key = /^[a-z_$][\w$]*$/i.test(name) ? name : JSON.stringify(name);
    return `${comment(doc)}${key}${isOptional ? `?: ${type} | undefined` : `: ${type}`};`;
  });
  if (indexType !== undefined) members.push(`[key: string]: ${indexType};`);
  return `{\n  ${members.join("\n").replaceAll("\n", "\n  ")}\n}`;
}

/** Prints an array type. A producer may pass a read-only array. */
export function arrayType(item: string, side: Side): string {
  return `${side === "input" ? "readonly " : ""}${parenthesize(item)}[]`;
}

/** Prints a union without repeated members. */
export function unionType(members: readonly string[]): string {
  return [...new Set(members)].join(" | ") || "never";
}

/** Prints an intersection of the members that constrain a value. */
export function intersectionType(members: readonly (string | undefined)[]): string {
  const parts = members.filter((part): part is string => part !== undefined && part !== "unknown");
  return parts.length > 1 ? parts.map(parenthesize).join(" & ") : (parts[0] ?? "unknown");
}

/** Adds parentheses if an operator could otherwise apply to only a part of the type. */
function parenthesize(type: string): string {
  return /^readonly |^\S.*[|&]/m.test(type) ? `(${type})` : type;
}

function typeName(name: string, side: Side): string {
  const words = name.split(/\P{ID_Continue}/u);
  const joined = words.map((word) => word.replace(/^./u, (first) => first.toUpperCase())).join("");
  return joined.replace(/^(?!\p{ID_Start})/u, "_") + (side === "input" ? "Input" : "");
}

function comment(doc: string | undefined): string {
  return doc ? `/** ${doc.replaceAll("*/", "*\\/").replaceAll(/\s+/g, " ").trim()} */\n` : "";
}
