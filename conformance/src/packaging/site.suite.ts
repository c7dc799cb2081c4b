import assert from "node:assert/strict";
import * as fs from "node:fs";
import * as path from "node:path";
import { repository } from "@naru/harness/brokers/naru";
import { launchChromium } from "@naru/harness/console/chromium";
import { command } from "@naru/harness/prerequisites";
import { output, run } from "@naru/harness/processes";
import type { Page } from "playwright-core";
import type { Suite } from "../runner/suite.ts";

const LIMIT_MS = 900_000;
const PAGE_LIMIT_MS = 120_000;
/** A path below the root, as on GitHub Pages. Chromium reads the files without a server. */
const BASE = "/naru/";
const SITE_URL = `http://localhost${BASE}`;
const siteDirectory = path.join(repository, "site");

/** Builds the documentation site, and uses it in Chromium. */
export const site: Suite = {
  name: "site",
  about: "the documentation site: links, search, diagrams and the API reference, in Chromium",
  targets: ["naru"],
  needs: [command("chromium")],
  limitMs: 1_800_000,
  checkLimitMs: LIMIT_MS,
  async run({ check, folder }) {
    await check("the site builds with no broken link", async () => {
      const options = { cwd: repository, limitMs: LIMIT_MS };
      const log = await output("npm", ["run", "docs", "--", `--base=${BASE}`], options);
      assert.match(log, /checked \d{3,} pages, and found 0 broken links/);
    });
    await check("the link check finds a missing page, anchor and image", () =>
      checkBrokenLinks(folder),
    );

    await using browser = await launchChromium();
    const page = await browser.newPage();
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
    await check("every diagram is drawn", () => checkDiagrams(page));
    await check("the API reference lists deprecated names apart", async () => {
      await page.goto(`${SITE_URL}api/naru/client/`);
      const listed = (group: string): Promise<string> => page.innerText(`#${group} + table`);
      assert.match(await listed("deprecated"), /PartitionReader/);
      assert.match(await listed("classes"), /PartialFailureError/);
      assert.doesNotMatch(await listed("classes"), /PartitionReader/);
    });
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

async function search(page: Page, query: string, expectedPage: string): Promise<void> {
  await page.goto(SITE_URL);
  await page.waitForFunction("document.querySelector('#app').__vue_app__ !== undefined");
  await page.getByRole("button", { name: "Search" }).click();
  await page.locator("#localsearch-input").fill(query);

  await page.locator(`a.result[href^="${BASE}${expectedPage}"]`).first().click();
  await page.waitForURL(`${SITE_URL}${expectedPage}*`);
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
