// Writes the results page, its charts and the README's table. `npm run gen` runs it.
import { writeResultFiles } from "./files.ts";
import { readResults } from "./results.ts";

writeResultFiles(readResults());
