/** Runs `work` for each item, `concurrency` at a time. No work is in flight when this rejects. */
export async function forEachConcurrently<Item>(
  items: Iterable<Item>,
  concurrency: number,
  work: (item: Item) => Promise<void>,
): Promise<void> {
  const rest = [...items].values();
  const workers = Array.from({ length: concurrency }, async () => {
    for (const item of rest) await work(item);
  });
  await Promise.allSettled(workers);
  await Promise.all(workers);
}
