// Preloaded into a release. While a file `disk-full` exists beside the data directory, there is no
// space for `log-start-offset-checkpoint`.
import fs from "node:fs";
import { syncBuiltinESMExports } from "node:module";
import * as path from "node:path";

const { openSync } = fs;
fs.openSync = (file, ...rest) => {
  const isFull =
    String(file).endsWith("log-start-offset-checkpoint.tmp") &&
    fs.existsSync(path.join(String(file), "../../disk-full"));
  if (!isFull) return openSync(file, ...rest);
  throw Object.assign(new Error("no space left on device"), { code: "ENOSPC" });
};
syncBuiltinESMExports();
