import { isDiskError, type DiskLock } from "@naru/runtime";
import { checkClusterId } from "../check-cluster-id.ts";
import { lockDirectory } from "../data-directory/data-directory.ts";
import { bootstrap, checkRebuiltAuthorizer, rejoin } from "./bootstrap.ts";
import { applyChangedAddresses } from "./changed-addresses.ts";
import { checkBeforeLaunch } from "./cluster-identity.ts";
import {
  prepareUsedDirectory,
  type ControllerIdentity,
  type DirectoryState,
} from "./controller-directory.ts";
import type { NodeContext } from "./node-context.ts";

/** The controller of a node that was killed needs a moment to exit. */
const LOCK_ATTEMPTS = 10;
const LOCK_BACKOFF_MS = 200;

/** Prepares the controller's directory for its launch, and returns its identity. */
export async function prepareController(
  context: NodeContext,
  { meta, isEmpty, hasLostLog }: DirectoryState,
): Promise<ControllerIdentity> {
  if (meta === undefined) return bootstrap(context, meta);

  const { clusterId } = meta;
  checkClusterId(context.settings.config, { owner: context.path, clusterId });
  if (hasLostLog) return rejoin(context, clusterId);
  if (isEmpty) return bootstrap(context, meta);

  checkRebuiltAuthorizer(context);
  await checkBeforeLaunch(context, clusterId);
  await applyChangedAddresses(context, clusterId);
  return prepareUsedDirectory(context, meta);
}

/** Locks the data directory and `metadata.log.dir`. Only the latter is shared with a child. */
export async function lockDirectories(context: NodeContext): Promise<Required<DiskLock>> {
  const { path, metadataPath } = context;
  const locks: DiskLock[] = [];
  const release = (): void => {
    for (const lock of locks) lock.release();
  };

  try {
    for (const each of new Set([path, metadataPath]))
      locks.push(await lockWithRetries(context, each));
    return { release, shareWithChild: () => locks.at(-1)!.shareWithChild?.() };
  } catch (error) {
    release();
    throw error;
  }
}

async function lockWithRetries({ runtime, logger }: NodeContext, path: string): Promise<DiskLock> {
  const { disk, clock } = runtime;
  for (let attempt = 1; ; attempt += 1) {
    try {
      return await lockDirectory(disk, path, logger);
    } catch (error) {
      if (!isDiskError(error) || error.code !== "LOCKED" || attempt === LOCK_ATTEMPTS) throw error;
      await clock.after(LOCK_BACKOFF_MS);
    }
  }
}
