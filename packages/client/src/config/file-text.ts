import { ConfigError, decodeText, parseProperties, type Property } from "@naru/config";
import { messageOf } from "@naru/runtime";

/** Decodes the content of a configuration file. Throws a ConfigError if it is not text. */
export function fileText(content: string | Uint8Array, path: string | undefined): string {
  const bytes = typeof content === "string" ? Buffer.from(content) : content;
  try {
    return decodeText(bytes, path ?? "The file");
  } catch (cause) {
    throw new ConfigError([{ key: "", problem: messageOf(cause) }], { cause });
  }
}

/** Parses a properties file. Throws a ConfigError for a malformed escape. */
export function fileProperties(text: string, path: string | undefined): Property[] {
  try {
    return parseProperties(text);
  } catch (cause) {
    const problem = [path, messageOf(cause)].join(" ").trim();
    throw new ConfigError([{ key: "", problem }], { cause });
  }
}

/** Returns the location for an error message: `application.yml line 3`. */
export function lineOf(path: string | undefined, line: number): string {
  return path === undefined ? `line ${line}` : `${path} line ${line}`;
}
