import { httpError } from "./input.ts";

/** Throws HTTP 503 if a partition is offline, because a request to it would time out. */
export function requireLeaders(
  topic: string,
  partitions: readonly { readonly partition: number; readonly leader: unknown }[],
): void {
  const offline = partitions.filter(({ leader }) => leader === undefined);
  if (offline.length === 0) return;

  const names = offline.map(({ partition }) => `${topic}-${partition}`).join(", ");
  throw httpError(503, `No leader is available for ${names}. Try again when its broker is back.`);
}
