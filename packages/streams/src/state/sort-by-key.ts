import type { Steps } from "./steps.ts";
import type { Write } from "./storage.ts";

/** Smaller groups are sorted by comparison. */
const GROUP_SIZE_MIN = 24;
/** The number of writes that one step handles. */
const STEP_SIZE = 2_048;

/** Sorts writes with distinct keys. A radix sort takes half the time of comparing the strings. */
export function* sortByKey(writes: Write[]): Steps<Write[]> {
  const sorted: Write[] = [];
  const stack = [{ group: writes, depth: 0 }];

  while (stack.length > 0) {
    const { group, depth } = stack.pop()!;
    if (group.length < GROUP_SIZE_MIN) {
      for (const write of group) insert(sorted, write);
      continue;
    }

    // The buckets are in descending order, so that the stack returns the lowest first.
    const buckets: (Write[] | undefined)[] = [];
    const at = yield* commonPrefixLength(group, depth);
    for (let index = 0; index < group.length; index += 1) {
      const write = group[index]!;
      (buckets[at < write.key.length ? 255 - write.key.charCodeAt(at) : 256] ??= []).push(write);
      if (index % STEP_SIZE === 0) yield;
    }

    for (const bucket of buckets)
      if (bucket !== undefined) stack.push({ group: bucket, depth: at + 1 });
  }

  return sorted;
}

function* commonPrefixLength(group: readonly Write[], knownLength: number): Steps<number> {
  const first = group[0]!.key;
  let { length } = first;
  for (let index = 1; index < group.length && length > knownLength; index += 1) {
    const { key } = group[index]!;
    let at = knownLength;
    while (at < length && key.charCodeAt(at) === first.charCodeAt(at)) at += 1;
    length = at;
    if (index % STEP_SIZE === 0) yield;
  }
  return length;
}

function insert(sorted: Write[], write: Write): void {
  let at = sorted.length;
  for (; at > 0 && sorted[at - 1]!.key > write.key; at -= 1) sorted[at] = sorted[at - 1]!;
  sorted[at] = write;
}
