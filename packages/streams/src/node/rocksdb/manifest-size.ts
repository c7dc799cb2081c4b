/**
 * Detects that the MANIFEST of a closed database was truncated. RocksDB would accept it, return to
 * an earlier commit, and delete the table files of the later ones.
 */
import * as fs from "node:fs";

const SIZE_FILE = "manifest-size";

/** Records the name and size of the MANIFEST. RocksDB has synced it when it closed. */
export function recordManifestSize(path: string): void {
  const name = fs.readFileSync(`${path}/CURRENT`, "latin1").trim();
  fs.writeFileSync(`${path}/${SIZE_FILE}`, `${name} ${fs.statSync(`${path}/${name}`).size}`);
}

/** Throws if the MANIFEST has become shorter. Otherwise deletes the record of its size. */
export function checkManifestSize(path: string): void {
  const sizeFile = `${path}/${SIZE_FILE}`;
  if (!fs.existsSync(sizeFile)) return;

  const [, name, size] = /^(MANIFEST-\d+) (\d+)$/.exec(fs.readFileSync(sizeFile, "latin1")) ?? [];
  const stat =
    name === undefined ? name : fs.statSync(`${path}/${name}`, { throwIfNoEntry: false });
  if (stat !== undefined && stat.size < Number(size))
    throw new Error(
      `Corruption: ${name} has ${stat.size} bytes, but had ${size} when it was closed`,
    );
  fs.rmSync(sizeFile);
}
