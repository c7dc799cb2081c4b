// Regenerates the protocol message code, and then the reference pages.
//
//   npm run gen
import { spawnSync } from "node:child_process";
import * as fs from "node:fs";
import * as path from "node:path";

const messageGenerator = "packages/protocol/codegen/main.ts";

const root = path.dirname(import.meta.dirname);

function generateMessages(): void {
  const args = ["--conditions=@naru/source", messageGenerator];
  const result = spawnSync(process.execPath, args, { cwd: root, stdio: "inherit" });
  if (result.status !== 0) process.exit(result.status ?? 1);
}

async function writePages(): Promise<void> {
  // Imported late, because the pages depend on modules that the previous step may have written.
  const { generatedPages } = await import("./generated-pages.ts");
  for (const page of generatedPages) {
    const file = path.join(root, page.path);
    fs.mkdirSync(path.dirname(file), { recursive: true });
    fs.writeFileSync(file, await page.render());
    console.log(`wrote ${page.path}`);
  }
}

generateMessages();
await writePages();
