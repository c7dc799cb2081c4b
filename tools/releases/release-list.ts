import * as fs from "node:fs";
import * as path from "node:path";

export interface RegisteredRelease {
  readonly version: string;
  /** The abbreviated hash, which also names the release's fixtures and baseline. */
  readonly commit: string;
}

/** Path of the list that `npm run register-release` appends to. */
export const RELEASE_LIST = "tools/releases/release-list.json";

/** The releases whose data the working tree must open, oldest first. */
export const RELEASES: readonly RegisteredRelease[] = JSON.parse(
  fs.readFileSync(path.join(import.meta.dirname, "../..", RELEASE_LIST), "utf8"),
);

/** The commit that upgrade tests start from. */
export const LAST_RELEASE: string = RELEASES.at(-1)!.commit;
