import assert from "node:assert/strict";
import * as fs from "node:fs";
import * as os from "node:os";
import * as path from "node:path";
import { test } from "node:test";
import { readApi } from "./entry-points.ts";
import { namesWithoutHoverText } from "./hover-text.ts";

const source = `
  export function bare(): void {}
  /** Documented. */
  export function documented(): void {}
  export type Bare = string;
  /** Documented. */
  interface Closable {
    /** Documented. */
    close(): void;
  }
  /** Documented. */
  export class Client implements Closable {
    static create(): void {}
    get size(): number { return 0; }
    close(): void {}
    #hidden(): void {}
  }`;

test("exports, methods and accessors need their own or an inherited description", (t) => {
  const root = fs.mkdtempSync(path.join(os.tmpdir(), "naru-hover-"));
  t.after(() => fs.rmSync(root, { recursive: true }));
  const directory = path.join(root, "packages/example");
  fs.mkdirSync(directory, { recursive: true });
  const manifest = { name: "@naru/kafkajs", exports: { ".": "./index.ts" } };
  fs.writeFileSync(path.join(directory, "package.json"), JSON.stringify(manifest));
  fs.writeFileSync(path.join(directory, "index.ts"), source);
  assert.deepEqual(
    namesWithoutHoverText(readApi(root, "src")).map((line) => line.split(" ").at(-1)),
    ["Bare", "Client.size", "Client.create", "bare"],
  );
});
