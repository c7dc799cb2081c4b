// Sets the version, and optionally the repository URL, in every file that contains them.
import * as fs from "node:fs";
import * as path from "node:path";
import { parseArgs } from "node:util";
import { readTree } from "../tidy/tree.ts";
import { repositoryUrlOf, versionEdits } from "./version-edits.ts";

const USAGE = "Usage: npm run set-version -- VERSION [--repository https://HOST/OWNER/NAME]";
const root = path.join(import.meta.dirname, "../..");

try {
  const { positionals, values } = parseArgs({
    allowPositionals: true,
    options: { repository: { type: "string" } },
  });
  if (positionals.length !== 1) throw new Error("Expected one version.");

  const release = { version: positionals[0]!, repositoryUrl: values.repository };
  const edits = versionEdits(readTree(root), release);
  for (const edit of edits) fs.writeFileSync(path.join(root, edit.path), edit.text);

  console.log(`set-version: changed ${edits.length} files. Review and commit them.`);
  if (repositoryUrlOf(readTree(root)) === undefined)
    console.log("set-version: no repository URL is set. Publishing needs --repository.");
} catch (error) {
  console.error(`set-version: ${(error as Error).message}\n${USAGE}`);
  process.exitCode = 2;
}
