/** Java syntax that JavaScript interprets differently or does not support. */
const ONLY_IN_JAVA = /\\[AGHNQRXZhpz]|[*+?}]\+|\(\?(?:[a-z]+|>)|&&/i;

/** Compiles a Java pattern that must match a whole name. Throws for Java-only syntax. */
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
