import { ConfigError, formatDouble } from "@naru/config";
import { isAlias, isMap, isScalar, isSeq, LineCounter, parseAllDocuments } from "yaml";
import type { Document, Node, Scalar, YAMLMap } from "yaml";
import { lineOf } from "../file-text.ts";
import { PropertySource, type SpringProperty } from "./property-source.ts";

/** These bound the expansion of aliases, which can refer to themselves. */
const DEPTH_MAX = 100;
const NODES_MAX = 200_000;
/** Text copied from a web page can contain no-break spaces, which YAML does not treat as spaces. */
const NO_BREAK_SPACE = /^ *(?:\u00a0+[ \u00a0]*[\w.-]+:|[\w.-]+:\u00a0)/m;

/** Reads the documents of a YAML file. Throws a ConfigError with the line of each syntax error. */
export function readYaml(text: string, path: string | undefined): PropertySource[] {
  const lines = new LineCounter();
  const locationOf = (offset: number): string => lineOf(path, lines.linePos(offset).line);
  const documents = parseAllDocuments(text, {
    // Scalars stay text here, because `scalarText` resolves them by SnakeYAML's rules.
    schema: "failsafe",
    lineCounter: lines,
    // Pretty errors quote the line, which may contain a password.
    prettyErrors: false,
  });

  const problems = [...documents].flatMap(({ errors }) =>
    errors.map(({ message, pos }) => {
      // Some messages end with the text of a token.
      const problem = `invalid YAML: ${message.replace(/: ".*/s, "")}`;
      return { key: "", source: locationOf(pos[0]), problem };
    }),
  );
  const space = text.search(NO_BREAK_SPACE);
  if (space >= 0) {
    const problem = "invalid YAML: found a no-break space (U+00A0). Replace it with a space.";
    throw new ConfigError([{ key: "", source: locationOf(space), problem }]);
  }
  if (problems.length > 0) throw new ConfigError(problems);

  return [...documents].map((document) => new Flattener(document, locationOf).read());
}

/** Converts the tree of one document to properties. */
class Flattener {
  readonly #document: Document;
  readonly #locationOf: (offset: number) => string;
  readonly #properties: SpringProperty[] = [];
  #nodeCount = 0;

  constructor(document: Document, locationOf: (offset: number) => string) {
    this.#document = document;
    this.#locationOf = locationOf;
  }

  read(): PropertySource {
    const root = this.#document.contents;
    if (isMap(root)) this.#add("", root, 0);
    else if (root !== null && !(isScalar(root) && scalarText(root) === "")) {
      throw this.#invalid(root, "expected 'key: value', with a space after the colon.");
    }
    return new PropertySource(this.#properties);
  }

  #add(name: string, value: unknown, depth: number): void {
    const node = this.#resolve(value, depth);
    if (isMap(node)) {
      for (const [key, inner] of this.#entriesOf(node, depth)) {
        this.#add(
          name === "" || key.startsWith("[") ? name + key : `${name}.${key}`,
          inner,
          depth + 1,
        );
      }
    } else if (isSeq(node) && node.items.length > 0) {
      node.items.forEach((item, index) => this.#add(`${name}[${index}]`, item, depth + 1));
    } else {
      const source = `${this.#locationOf(node?.range?.[0] ?? 0)} (${name})`;
      this.#properties.push({ name, value: isScalar(node) ? scalarText(node) : "", source });
    }
  }

  /** A mapping's own keys override those merged with `<<`. An earlier merge wins. */
  #entriesOf(map: YAMLMap, depth: number): Map<string, unknown> {
    const entries = new Map(map.items.map(({ key, value }) => [keyText(key), value]));
    const merged = this.#resolve(entries.get("<<"), depth);
    if (!entries.delete("<<")) return entries;
    for (const item of isSeq(merged) ? merged.items : [merged]) {
      const other = this.#resolve(item, depth);
      if (!isMap(other)) throw this.#invalid(map, "the merge key << expects a mapping.");
      for (const [key, value] of this.#entriesOf(other, depth + 1)) {
        if (!entries.has(key)) entries.set(key, value);
      }
    }
    return entries;
  }

  #resolve(value: unknown, depth: number): Node | undefined {
    const node = (value ?? undefined) as Node | undefined;
    this.#nodeCount += 1;
    if (depth > DEPTH_MAX || this.#nodeCount > NODES_MAX) {
      throw this.#invalid(node, "the document is too large or an alias refers to itself.");
    }
    // `password: !secret` is a tag with an empty value.
    if (node?.tag?.startsWith("!")) throw this.#invalid(node, "quote a value that starts with !.");
    if (!isAlias(node)) return node;
    const target = node.resolve(this.#document);
    if (target !== undefined) return target;
    throw this.#invalid(node, "the alias has no anchor. Quote a value that starts with *.");
  }

  #invalid(node: Node | undefined, reason: string): ConfigError {
    const source = this.#locationOf(node?.range?.[0] ?? 0);
    return new ConfigError([{ key: "", source, problem: `invalid YAML: ${reason}` }]);
  }
}

/** An unquoted `[a.b]` is a list, and Spring keeps its brackets as part of the key. */
function keyText(key: unknown): string {
  if (isSeq(key)) return `[[${key.items.map(keyText).join(", ")}]]`;
  return String(isScalar(key) ? key.value : key);
}

const INTEGER = /^([-+]?)(0b[01_]+|0x[\da-fA-F_]+|0[0-7_]*|[1-9][\d_]*(?::[0-5]?\d)*)$/;
const FLOAT = /^[-+]?(?:(?:\d[\d_]*\.[\d_]*|\.\d[\d_]*)(?:[eE][-+]?\d+)?|\d[\d_]*[eE][-+]?\d+)$/;

/** Converts a scalar as Spring does: it reads `on` as true, `010` as 8 and `1.10` as 1.1. */
function scalarText({ source = "", type, tag }: Scalar): string {
  if (type !== "PLAIN" || tag === "tag:yaml.org,2002:str") return source;
  if (/^(?:~|null|Null|NULL)$/.test(source)) return "";
  if (/^(?:[Yy]es|YES|[Tt]rue|TRUE|[Oo]n|ON)$/.test(source)) return "true";
  if (/^(?:[Nn]o|NO|[Ff]alse|FALSE|[Oo]ff|OFF)$/.test(source)) return "false";
  if (FLOAT.test(source)) return formatDouble(Number(source.replaceAll("_", "")));
  const [, sign, digits] = INTEGER.exec(source) ?? [];
  if (digits === undefined || /^0[bx]?_+$/.test(digits)) return source;
  const literal = digits.replaceAll("_", "").replace(/^0(?=\d)/, "0o");
  const size = literal.split(":").reduce((sum, part) => sum * 60n + BigInt(part), 0n);
  return String(sign === "-" ? -size : size);
}
