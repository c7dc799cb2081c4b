/** Returns the known key closest to a misspelled one, or undefined if none is close. */
export function nearestKey(key: string, knownKeys: Iterable<string>): string | undefined {
  let nearest: string | undefined;
  // Up to one wrong letter in five counts as a typo.
  let distanceLimit = Math.min(4, Math.floor(key.length / 5)) + 1;
  for (const candidate of knownKeys) {
    if (Math.abs(candidate.length - key.length) >= distanceLimit) continue;
    const distance = editDistance(key.toLowerCase(), candidate.toLowerCase());
    if (distance >= distanceLimit) continue;
    nearest = candidate;
    distanceLimit = distance;
  }
  return nearest;
}

/**
 * Returns a key to suggest for an unknown one: a near spelling, the same words in another order,
 * the plural, or the key with one more word. Unlike `nearestKey`, a result does not prove a typo.
 */
export function suggestKey(key: string, knownKeys: Iterable<string>): string | undefined {
  const candidates = [...knownKeys];
  const keyParts = splitKey(key);
  const find = (matches: (other: string[]) => boolean): string | undefined =>
    candidates.find((candidate) => matches(splitKey(candidate)));
  return (
    nearestKey(key, candidates) ??
    find((other) => other.toSorted().join() === keyParts.toSorted().join()) ??
    find((other) => other.join() === `${keyParts.join()}s`) ??
    find((other) => other.slice(0, -1).join() === keyParts.join())
  );
}

function splitKey(key: string): string[] {
  return key.split(/[._-]|(?<=[a-z])(?=[A-Z])/).map((word) => word.toLowerCase());
}

/** Returns the Levenshtein distance between two strings. */
function editDistance(from: string, to: string): number {
  let previous = Array.from({ length: to.length + 1 }, (_, index) => index);
  for (let row = 1; row <= from.length; row += 1) {
    const current = [row];
    for (let column = 1; column <= to.length; column += 1) {
      const substitutionCost = from[row - 1] === to[column - 1] ? 0 : 1;
      const replaced = (previous[column - 1] ?? 0) + substitutionCost;
      const removed = (previous[column] ?? 0) + 1;
      const added = (current[column - 1] ?? 0) + 1;
      current.push(Math.min(replaced, removed, added));
    }
    previous = current;
  }
  return previous[to.length] ?? 0;
}
