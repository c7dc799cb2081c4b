import { execFileSync } from "node:child_process";
import * as fs from "node:fs";
import * as os from "node:os";
import * as path from "node:path";

export const root: string = path.join(import.meta.dirname, "..", "..");

/** The sources of a release in a temporary directory, which is removed on disposal. */
export interface Checkout extends Disposable {
  readonly directory: string;
}

/**
 * Extracts a commit, or the files that match `pathspecs`. It uses its own `@naru/*` packages and
 * the installed npm dependencies.
 */
export function checkOut(commit: string, pathspecs: readonly string[] = []): Checkout {
  const directory = fs.realpathSync(fs.mkdtempSync(path.join(os.tmpdir(), "naru-release-")));
  const archive = path.join(directory, "sources.tar");
  execFileSync("git", ["archive", "--output", archive, commit, ...pathspecs], { cwd: root });
  execFileSync("tar", ["-xf", archive], { cwd: directory });
  const modules = path.join(directory, "node_modules");
  fs.mkdirSync(path.join(modules, "@naru"), { recursive: true });
  for (const name of fs.readdirSync(path.join(root, "node_modules"))) {
    if (["@naru", "naru", ".cache"].includes(name)) continue;
    fs.symlinkSync(path.join(root, "node_modules", name), path.join(modules, name));
  }
  for (const name of fs.readdirSync(path.join(directory, "packages"))) {
    const link = path.join(modules, name === "cli" ? "naru" : `@naru/${name}`);
    fs.symlinkSync(path.join(directory, "packages", name), link);
    // npm nests a dependency if a different version of it is hoisted to the root.
    const nested = path.join("packages", name, "node_modules");
    if (fs.existsSync(path.join(root, nested))) {
      fs.symlinkSync(path.join(root, nested), path.join(directory, nested));
    }
  }

  // The generators of some reference pages import the harness.
  const harness = path.join(directory, "harness");
  if (fs.existsSync(harness)) fs.symlinkSync(harness, path.join(modules, "@naru/harness"));

  return { directory, [Symbol.dispose]: () => fs.rmSync(directory, { recursive: true }) };
}
