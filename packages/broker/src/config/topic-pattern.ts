/** Compiles a pattern that matches whole topic names in any case. Returns undefined if invalid. */
export function topicPattern(source: string): RegExp | undefined {
  try {
    return new RegExp(`^(?:${source})$`, "i");
  } catch {
    return undefined;
  }
}
