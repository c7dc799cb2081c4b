import { createHash } from "node:crypto";
import { readFile } from "node:fs/promises";
import { gzipSync } from "node:zlib";
import { Hono } from "hono";

/** The static files and their content types. A fixed list rules out path traversal. */
const types = {
  "index.html": "text/html; charset=utf-8",
  "main.js": "text/javascript; charset=utf-8",
  "main.css": "text/css; charset=utf-8",
  "icon.svg": "image/svg+xml",
};

/** Serves the static files, loaded on first use. They contain no data and need no login. */
export function pageRoutes(): Hono {
  const app = new Hono();
  for (const [name, type] of Object.entries(types)) {
    let file: Awaited<ReturnType<typeof load>> | undefined;
    app.get(name === "index.html" ? "/" : `/${name}`, async (c) => {
      const { plain, zipped, etag } = (file ??= await load(name));
      const headers = {
        "content-type": type,
        "cache-control": "no-cache",
        vary: "accept-encoding",
        etag,
      };
      if (c.req.header("if-none-match") === etag) return c.body(null, 304, headers);

      const acceptsGzip = /\bgzip\b/.test(c.req.header("accept-encoding") ?? "");
      return acceptsGzip
        ? c.body(zipped, 200, { ...headers, "content-encoding": "gzip" })
        : c.body(plain, 200, headers);
    });
  }

  return app;
}

async function load(
  name: string,
): Promise<{ plain: string; zipped: Uint8Array<ArrayBuffer>; etag: string }> {
  const plain = await textOf(name);
  return {
    plain,
    zipped: gzipSync(plain),
    etag: `W/"${createHash("sha256").update(plain).digest("base64url")}"`,
  };
}

async function textOf(name: string): Promise<string> {
  if (!import.meta.url.endsWith(".ts"))
    return readFile(new URL(`page/${name}`, import.meta.url), "utf8");
  // When running from source in a checkout, build the page on demand.
  const builder = new URL("../../../tools/console-page.mjs", import.meta.url).href;
  const { buildPage } = (await import(builder)) as {
    buildPage: () => Promise<Map<string, string>>;
  };
  return (await buildPage()).get(name)!;
}
