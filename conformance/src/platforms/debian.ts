import * as fs from "node:fs";
import * as path from "node:path";
import { cacheDirectory } from "@naru/harness/apache-kafka/installation";
import { hasCommand, run } from "@naru/harness/processes";
import { memoizedNeed } from "../runner/toolchains.ts";
import { execute } from "./smoke-project.ts";

const cache = path.join(cacheDirectory, "platforms");
const APT_INSTALL = ["apt-get", "install", "--yes", "--no-install-recommends"];

/** Requires root on Debian or a derivative, to install packages and to create namespaces. */
export const debianHost = memoizedNeed(async () =>
  process.getuid?.() === 0 && process.arch === "x64" && (await hasCommand("apt-get"))
    ? undefined
    : "this suite needs root on Debian for x64",
);

/** Installs Debian packages on this machine, unless it has them. */
export async function aptInstall(...packages: string[]): Promise<void> {
  if ((await run("dpkg", ["--status", ...packages])).code === 0) return;
  await execute(["apt-get", "update"]);
  await execute([...APT_INSTALL, ...packages]);
}

/** Returns a cached root file system of Debian 13 that has the packages. */
export async function debianRoot(...packages: string[]): Promise<string> {
  const root = path.join(cache, ["trixie", ...packages].join("-"));
  if (fs.existsSync(root)) return root;

  const [partial, downloads] = [`${root}.partial`, path.join(cache, "downloads")];
  fs.rmSync(partial, { recursive: true, force: true });
  fs.mkdirSync(downloads, { recursive: true });
  await aptInstall("debootstrap");

  // In its own mount namespace, an interrupted installation leaves nothing mounted.
  const flags = ["--variant=minbase", `--cache-dir=${downloads}`];
  await execute(["unshare", "--mount", "debootstrap", ...flags, "trixie", partial]);
  await execute(["env", "-u", "TMPDIR", "chroot", partial, ...APT_INSTALL, ...packages]);
  fs.renameSync(partial, root);
  return root;
}
