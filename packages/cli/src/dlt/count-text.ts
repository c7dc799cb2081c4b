/** `1 dead letter`, `12 dead letters`. */
export function countOf(count: number): string {
  return `${count} dead letter${count === 1 ? "" : "s"}`;
}
