const KEY_PATTERNS = [
  // The entry of an option.
  /^Key: `([^`]+)`/gm,
  // The entry of a key. Unlike an option's type, its type is not a code span.
  /^### `([^`]+)`\n\n(?!\*\*Unsupported).*\n\nType: \w/gm,
  // A table row, in releases up to 68c72ddd.
  /^\| `([^`]+)` \|.*\| (?:has effect|does not apply) \|/gm,
];

/** Returns the keys on a configuration page, except unsupported keys, which no user depends on. */
export function acceptedKeys(page: string): string[] {
  return KEY_PATTERNS.flatMap((pattern) => Array.from(page.matchAll(pattern), ([, key]) => key!));
}
