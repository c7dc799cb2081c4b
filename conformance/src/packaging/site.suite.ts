import assert from "node:assert/strict";
import * as fs from "node:fs";
import * as path from "node:path";
import { repository } from "@naru/harness/brokers/naru";
import { launchChromium } from "@naru/harness/console/chromium";
import { command } from "@naru/harness/prerequisites";
import { output, run } from "@naru/harness/processes";
import type { Page } from "playwright-core";
import { SkipError, type Suite } from "../runner/suite.ts";

const LIMIT_MS = 900_000;
const PAGE_LIMIT_MS = 120_000;
/** A path below the root, as on GitHub Pages. Chromium reads the files without a server. */
const BASE = "/naru/";
const SITE_URL = `http://localhost${BASE}`;
const IS_MOUNTED = "document.querySelector('#app').__vue_app__ !== undefined";
const siteDirectory = path.join(repository, "site");

/** Builds the documentation site, and uses it in Chromium. */
export const site: Suite = {
  name: "site",
  about:
    "with --all, the documentation site: links, search, layout, diagrams and the API reference",
  targets: ["naru"],
  needs: [command("chromium")],
  limitMs: 1_800_000,
  checkLimitMs: LIMIT_MS,
  async run({ check, directory, isLong }) {
    if (!isLong) throw new SkipError("it runs with --all only");

    await check("the site builds with no broken link", async () => {
      const options = { cwd: repository, limitMs: LIMIT_MS };
      const log = await output("npm", ["run", "docs", "--", `--base=${BASE}`], options);
      assert.match(log, /checked \d{3,} pages, and found 0 broken links/);
    });
    await check("the link check finds a missing page, anchor and image", () =>
      checkBrokenLinks(directory),
    );

    await using browser = await launchChromium();
    const page = await browser.newPage({ viewport: { width: 1360, height: 900 } });
    const errors: string[] = [];
    page.setDefaultTimeout(PAGE_LIMIT_MS);
    page.on("pageerror", (error) => errors.push(`${page.url()}: ${error.message}`));
    await page.route("**", (route) => {
      const url = route.request().url();
      if (url.startsWith(SITE_URL)) return route.fulfill({ path: fileOf(url) });
      errors.push(`${page.url()} requested ${url}`);
      return route.abort();
    });

    await check("a search finds a guide and an export", async () => {
      await search(page, "backpressure", "docs/guides/produce.html");
      await search(page, "startTestBroker", "api/naru/testing/functions/startTestBroker.html");
    });
    await check("a question finds its answer among the first three results", () =>
      checkSearchQueries(page),
    );
    await check("no page hides text at a width of 1,360 px", () => checkLayout(page));
    await check("every diagram is drawn", () => checkDiagrams(page));
    await check("no page fails or uses another host", () => assert.deepEqual(errors, []));
  },
};

function fileOf(url: string): string {
  const name = new URL(url).pathname.replace(/\/$/, "/index.html").slice(BASE.length);
  return path.join(siteDirectory, name);
}

async function checkBrokenLinks(directory: string): Promise<void> {
  const links = `<a href="lost.html">a</a><a href="b.html#lost">b</a><a href="b.html#b">c</a>`;
  fs.writeFileSync(path.join(directory, "a.html"), `${links}<img src="lost.png">`);
  fs.writeFileSync(path.join(directory, "b.html"), `<h1 id="b">b</h1>`);

  const script = path.join(repository, "tools/site/generator/check-links.mjs");
  const { code, stdout } = await run(process.execPath, [script, directory, BASE]);
  assert.match(stdout, /found 3 broken links/);
  assert.equal(code, 1);
}

async function openSearch(page: Page): Promise<void> {
  await page.goto(SITE_URL);
  await page.waitForFunction(IS_MOUNTED);
  await page.getByRole("button", { name: "Search" }).click();
}

async function search(page: Page, query: string, expectedPage: string): Promise<void> {
  await openSearch(page);
  await page.locator("#localsearch-input").fill(query);

  await page.locator(`a.result[href^="${BASE}${expectedPage}"]`).first().click();
  await page.waitForURL(`${SITE_URL}${expectedPage}*`);
}

async function checkSearchQueries(page: Page): Promise<void> {
  const expectedLinks = {
    "send a message": /guides\/produce.html#send-a-message/,
    "message headers": /guides\/produce.html#message-headers/,
    "how do I retry a failed message": /guides\/(listeners.html#retries|retry-topics)/,
    "linger.ms": /configs-producer.html#lingerms/,
  };
  const input = page.locator("#localsearch-input");
  const results = page.locator("a.result");
  await openSearch(page);

  for (const [query, expectedLink] of Object.entries(expectedLinks)) {
    await input.clear();
    await results.first().waitFor({ state: "detached" });
    await input.fill(query);
    const links = await Promise.all(
      [0, 1, 2].map((index) => results.nth(index).getAttribute("href")),
    );
    assert.match(links.join(" "), expectedLink);
  }
}

/** Runs in the browser. Returns the pages that are wider than their column or scroll sideways. */
const FIND_OVERFLOWS = `(pages) => pages.flatMap(({ name, html }) => {
  const main = document.querySelector("main");
  main.innerHTML = html;
  const boxes = [main, ...main.querySelectorAll("table, pre")];
  return boxes.some((box) => box.scrollWidth > box.clientWidth + 1) ? [name] : [];
})`;

/** Puts each page's content into one loaded page, because loading them all would take minutes. */
async function checkLayout(page: Page): Promise<void> {
  const names = fs.globSync("**/*.html", { cwd: siteDirectory, exclude: ["404.html"] });
  const pages = names.map((name) => {
    const text = fs.readFileSync(path.join(siteDirectory, name), "utf8");
    return { name, html: /<main[^>]*>(.*)<\/main>/s.exec(text)![1] };
  });
  const control = { name: "too wide", html: `<p style="width: 1360px">text</p>` };

  await page.goto(`${SITE_URL}docs/guides/produce.html`);
  await page.waitForFunction(`${IS_MOUNTED} && document.fonts.status === "loaded"`);
  const found = await page.evaluate(`(${FIND_OVERFLOWS})(${JSON.stringify([...pages, control])})`);
  assert.deepEqual(found, [control.name]);
}

async function checkDiagrams(page: Page): Promise<void> {
  const pages = fs.globSync("docs/**/*.md", { cwd: repository }).flatMap((name) => {
    const blocks = fs.readFileSync(path.join(repository, name), "utf8").match(/^```mermaid$/gm);
    return blocks === null ? [] : [{ name, diagramCount: blocks.length }];
  });
  assert.ok(pages.length > 0);

  for (const { name, diagramCount } of pages) {
    await page.goto(`${SITE_URL}${name.replace(/\.md$/, ".html")}`);
    for (let index = 0; index < diagramCount; index += 1)
      await page.locator(".diagram > svg").nth(index).waitFor();
  }
}
