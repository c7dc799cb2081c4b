// Writes the report card page from the committed results. `npm run gen` runs it.
import * as fs from "node:fs";
import * as path from "node:path";
import { repository } from "@naru/harness/brokers/naru";
import { PAGE, reportCardPage } from "./page.ts";

fs.writeFileSync(path.join(repository, PAGE), reportCardPage());
console.log(`wrote ${PAGE}`);
