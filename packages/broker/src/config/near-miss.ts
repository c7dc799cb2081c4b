import { nearestKey } from "@naru/config";

const units = [
  /^(ms|millis|(millisecond|second|sec|minute|min|hour|day)s?)$/,
  /^(bytes?|kb|mb|gb|size)$/,
];

/**
 * Returns whether a key is a known key with other separators or case, another word order, another
 * unit, or one misspelled word. A key with another word, such as `min` for `max`, is not.
 */
export function isNearMiss(key: string, known: string): boolean {
  const [words, knownWords] = [wordsOf(key), wordsOf(known)];
  if (words.join("") === knownWords.join("")) return true;
  if (words.length !== knownWords.length) return false;
  if (words.toSorted().join() === knownWords.toSorted().join()) return true;

  const [index, ...others] = [...words.keys()].filter((at) => words[at] !== knownWords[at]);
  if (index === undefined || others.length > 0) return false;

  const [word, knownWord] = [words[index]!, knownWords[index]!];
  return hasOtherUnit(key, known) || isMisspelled({ word, knownWord });
}

/** Returns whether two keys end in different units of one kind, such as days and milliseconds. */
export function hasOtherUnit(key: string, known: string): boolean {
  const [word, knownWord] = [wordsOf(key).at(-1)!, wordsOf(known).at(-1)!];
  if (word === knownWord || `${word}s` === knownWord) return false;
  return units.some((unit) => unit.test(word) && unit.test(knownWord));
}

function isMisspelled({ word, knownWord }: { word: string; knownWord: string }): boolean {
  if (word.split("").toSorted().join() === knownWord.split("").toSorted().join()) return true;
  // This allows one wrong letter in five, so short words such as `id` and `ip` do not match.
  return (nearestKey(word, [knownWord]) ?? nearestKey(knownWord, [word])) !== undefined;
}

function wordsOf(key: string): string[] {
  return key.toLowerCase().split(/[._-]+/);
}
