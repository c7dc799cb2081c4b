/** Java's syntax that JavaScript reads in another way, or not at all. */
const ONLY_IN_JAVA = /\\[AGHNQRXZhpz]|[*+?}]\+|\(\?(?:[a-z]+|>)|&&/i;

/** A Java pattern that must match a whole name; throws on what JavaScript cannot say. */
export function includePattern(text: string): RegExp {
  const [, flags = "", rest = text] = /^\(\?(i)\)(.*)$/.exec(text) ?? [];
  const foreign = ONLY_IN_JAVA.exec(rest)?.[0];
  if (foreign !== undefined) {
    throw new Error(`--include: found '${foreign}' in '${text}', which is not served here.`);
  }
  try {
    return new RegExp(`^(?:${rest})$`, flags);
  } catch {
    throw new Error(`--include: found '${text}', expected a regular expression.`);
  }
}
