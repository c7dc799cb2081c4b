import type { Clock } from "./clock.ts";
import type { Disk, DiskFile, OpenOptions } from "./disk.ts";
import type { Runtime } from "./runtime.ts";

/**
 * The type of an optional method that can be called without a check. A required method would break
 * programs that assign their own `Runtime` to a variable initialized with `nodeRuntime()`.
 */
// oxlint-disable-next-line typescript/no-explicit-any -- only any absorbs undefined.
type UncheckedMethod = any;

/**
 * A runtime created by Naru. Programs can call `Clock.atEndOfNextTurn` and `DiskFile.readLarge` on
 * it directly, although both are optional in other runtimes.
 */
export interface BuiltInRuntime extends Runtime {
  readonly clock: Clock & { atEndOfNextTurn?: UncheckedMethod };
  readonly disk: Omit<Disk, "open"> & {
    open(path: string, options: OpenOptions): DiskFile & { readLarge?: UncheckedMethod };
  };
}
