import { RE2JS, RE2JSException, RE2JSSyntaxException } from "re2js";

/**
 * A regular expression for topic names or transactional IDs. It uses RE2 syntax and matches in time
 * linear in the length of the name.
 */
export interface NamePattern {
  /** Whether the whole name matches. */
  matches(name: string): boolean;
}

/** Maximum length of a pattern, in characters. */
const PATTERN_LENGTH_MAX = 32_768;

/** Maps error messages to the wording of RE2/J, which Kafka uses, where the two differ. */
const re2jMessages: Readonly<Record<string, string>> = {
  "unexpected )": "regexp/syntax: internal error",
};

/** Compiles a pattern, or returns RE2/J's description of the error. */
export function compilePattern(pattern: string): NamePattern | { readonly problem: string } {
  if (pattern.length > PATTERN_LENGTH_MAX) return { problem: "expression too large" };
  try {
    const compiled = RE2JS.compile(pattern);
    return { matches: (name) => compiled.testExact(name) };
  } catch (error) {
    if (error instanceof RE2JSSyntaxException) {
      const description = error.getDescription();
      return { problem: re2jMessages[description] ?? description };
    }
    if (error instanceof RE2JSException) return { problem: error.message };
    throw error;
  }
}
