import { ConfigError } from "@naru/config";
import { fileProperties, fileText, lineOf } from "../file-text.ts";
import { PropertySource, relaxedName, type SpringProperty } from "./property-source.ts";
import { readYaml } from "./yaml-documents.ts";

const SEPARATOR = /^[#!]---[ \t]*$/;

/** Reads the documents of a file, in order. Without an extension, the format is detected. */
export function readDocuments(
  content: string | Uint8Array,
  path: string | undefined,
  extension = /\.\w+$/.exec(path ?? "")?.[0] ?? "",
): PropertySource[] {
  const text = fileText(content, path);
  const isYaml =
    /^\.ya?ml$/i.test(extension) ||
    (!/^\.properties$/i.test(extension) && !startsAsProperties(text));
  return isYaml ? readYaml(text, path) : readPropertiesDocuments(text, path);
}

function startsAsProperties(text: string): boolean {
  const firstLine = text.split("\n").find((line) => !/^\s*(?:$|[#!])/.test(line)) ?? "";
  // `a.b: c` is valid in both formats, so only a document separator decides.
  if (/^[\w-]+\.\S+: /.test(firstLine)) return /^#---$/m.test(text) && !/^(?:---| )/m.test(text);
  return /^\s*(?:[^\s:={"']+\s*=|[\w-]+\.[\w.-]+(?::\S|\s+[^\s:]))/.test(firstLine);
}

function readPropertiesDocuments(text: string, path: string | undefined): PropertySource[] {
  const lines = text.split("\n");
  const separators = lines.flatMap((line, index) => (SEPARATOR.test(line) ? [index + 1] : []));
  const documents = [0, ...separators].map((): SpringProperty[] => []);
  for (const { key: name, value, line } of fileProperties(text, path)) {
    const document = documents[separators.filter((separator) => separator < line).length]!;
    const source = `${lineOf(path, line)} (${name})`;
    document.push({ name: name.replace(/\[\]$/, ""), value, source });
  }
  const isConditional = ({ name }: SpringProperty): boolean =>
    relaxedName(name).startsWith("spring.config.activate.");
  if (documents.flat().some(isConditional)) checkSeparators(lines, path);
  return documents.map((properties) => new PropertySource(properties));
}

/** Rejects separators that Spring silently ignores, which would merge two profiles' documents. */
function checkSeparators(lines: readonly string[], path: string | undefined): void {
  const problems = lines.flatMap((line, index) => {
    if (!/^\s*[#!]?---\s*$/.test(line)) return [];
    const next = lines.slice(index + 1).find((each) => each.trim() !== "");
    const isBesideComment = [lines[index - 1], next].some((each) => /^\s*[#!]/.test(each ?? ""));
    if (SEPARATOR.test(line) && !isBesideComment) return [];
    const problem =
      "ambiguous document separator. Write #--- without indentation, and with no comment before or after it.";
    return [{ key: "", source: lineOf(path, index + 1), problem }];
  });
  if (problems.length > 0) throw new ConfigError(problems);
}
