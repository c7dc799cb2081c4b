/** Formats a count, such as `1 dead letter` or `12 dead letters`. */
export function deadLetterCountText(count: number): string {
  return `${count} dead letter${count === 1 ? "" : "s"}`;
}
