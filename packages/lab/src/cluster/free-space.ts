import type { Admin } from "@naru/client";
import type { Clock } from "@naru/runtime";
import { bytesText, GB, MB } from "../units.ts";

/** Share of the free space that all replicas together may use, as brokers may share a volume. */
const USABLE_SHARE = 1 / 2;
/** The load stops when less than this share of the initial free space is left. */
const FLOOR_SHARE = 1 / 4;
const FREE_BYTES_MIN = 64 * MB;
const REQUEST_TIMEOUT_MS = 5_000;
/** DescribeLogDirs lists every replica, so a disk that is far from full is polled less often. */
const [POLL_MS_PER_GB, POLL_MS_MIN, POLL_MS_MAX] = [1_000, 500, 30_000];

/** The free space of one directory's volume. */
export interface FreeSpace {
  /** The directory, and its broker if it has one. */
  readonly location: string;
  readonly bytes: number;
}

/** Returns the log directory with the least free space, or undefined if no broker reports any. */
export async function leastFreeSpace(admin: Admin): Promise<FreeSpace | undefined> {
  const options = { timeoutMs: REQUEST_TIMEOUT_MS };
  const { nodes } = await admin.describeCluster(options).catch(() => ({ nodes: [] }));
  const brokers = await Promise.all(
    nodes.map(({ nodeId }) => admin.describeLogDirs([nodeId], options).catch(() => [])),
  );

  const spaces = brokers
    .flat()
    .flatMap(({ brokerId, logDirs }) =>
      logDirs.flatMap(({ logDir, usableBytes: bytes }) =>
        bytes === undefined ? [] : { location: `${logDir} of broker ${brokerId}`, bytes },
      ),
    );
  return spaces.toSorted((a, b) => a.bytes - b.bytes)[0];
}

/** Lowers a disk limit to fit the free space. Throws if the disk is too full for any run. */
export function fitDiskLimit(bytesMax: number, free: FreeSpace | undefined): number {
  if (free === undefined) return bytesMax;
  if (free.bytes >= FREE_BYTES_MIN)
    return Math.min(bytesMax, Math.floor(free.bytes * USABLE_SHARE));
  throw new Error(
    `only ${freeText(free)}, and the lab needs ${bytesText(FREE_BYTES_MIN)}. Free some disk space.`,
  );
}

/** Describes the disk limit of a run, for its plan. */
export function diskLimitText(bytesMax: number, free: FreeSpace | undefined): string {
  const fitted = fitDiskLimit(bytesMax, free);
  const limit = `at most ${bytesText(fitted)}`;
  if (free === undefined) {
    return `${limit}. Warning: the free space is unknown. Check that every broker has that much, or lower --max-bytes`;
  }
  const lowered = fitted < bytesMax ? `, lowered from ${bytesText(bytesMax)}` : "";
  return `${limit}${lowered} (${freeText(free)})`;
}

/** Polls the free space until disposed. The signal aborts when a disk is about to fill. */
export function watchFreeSpace(
  admin: Admin,
  clock: Clock,
  initial: FreeSpace | undefined,
): Disposable & { readonly signal: AbortSignal } {
  const watch = new AbortController();
  const poll = async (floorBytes: number): Promise<never> => {
    for (;;) {
      const free = await leastFreeSpace(admin);
      if (free !== undefined && free.bytes < floorBytes) {
        throw new Error(
          `the load was stopped because only ${freeText(free)}. Free some disk space, or lower --max-bytes.`,
        );
      }

      const delayMs = (((free?.bytes ?? 0) - floorBytes) / GB) * POLL_MS_PER_GB;
      await clock.after(Math.min(POLL_MS_MAX, Math.max(POLL_MS_MIN, delayMs)), watch.signal);
    }
  };

  if (initial !== undefined)
    poll(initial.bytes * FLOOR_SHARE).catch((error: unknown) => watch.abort(error));
  return { signal: watch.signal, [Symbol.dispose]: () => watch.abort() };
}

function freeText({ location, bytes }: FreeSpace): string {
  return `${bytesText(bytes)} is free in ${location}`;
}
