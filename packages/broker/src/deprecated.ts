import { parseProperties as parse, type Property } from "@naru/config";

/**
 * Parses the text of a Java properties file.
 *
 * @deprecated Import `parseProperties` from `@naru/config`.
 */
export function parseProperties(text: string): Property[] {
  return parse(text);
}
