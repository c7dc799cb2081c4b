import type { ConfigProblem } from "@naru/protocol";
import { suggestKey } from "./nearest-key.ts";

/** Returns a problem for each property of `options` that the function `source` does not take. */
export function unknownOptions(
  source: string,
  options: object,
  knownKeys: readonly string[],
): ConfigProblem[] {
  return Object.keys(options)
    .filter((key) => !knownKeys.includes(key))
    .map((key) => {
      const nearest = suggestKey(key, knownKeys);
      const hint =
        nearest === undefined
          ? `The options are ${knownKeys.join(", ")}.`
          : `Did you mean ${nearest}?`;
      return { key, source, problem: `${key} is not a known option. ${hint}` };
    });
}
