/**
 * Returns a function that runs `sync` once for all concurrent callers. A sync in flight may miss a
 * caller's change, so the caller waits for the next one.
 */
export function sharedSync(sync: () => Promise<void>): () => Promise<void> {
  let last = Promise.resolve();
  let queued: Promise<void> | undefined;
  const start = (): Promise<void> => {
    queued = undefined;
    return sync();
  };
  return () => {
    last = queued ??= last.then(start, start);
    return last;
  };
}
