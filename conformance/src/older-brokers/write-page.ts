// Writes the compatibility page. `npm run gen` runs it.
import * as fs from "node:fs";
import * as path from "node:path";
import { repository } from "@naru/harness/brokers/naru";
import { PAGE, renderPage } from "./page.ts";

fs.writeFileSync(path.join(repository, PAGE), renderPage());
console.log(`wrote ${PAGE}`);
