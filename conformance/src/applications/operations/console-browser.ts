import assert from "node:assert/strict";
import * as path from "node:path";
import axe from "axe-core";
import type { Browser, Locator, Page } from "playwright-core";

const WAIT_MS = 90_000;

/**
 * Somebody at the console, who finds things by their roles and names as a screen reader tells them.
 */
export class Visitor {
  readonly page: Page;
  /** Errors of scripts, breaches of the security policy, and requests to other servers. */
  readonly faults: string[] = [];
  readonly #url: string;

  private constructor(page: Page, url: string) {
    this.page = page;
    this.#url = url;
    page.setDefaultTimeout(WAIT_MS);
    page.on("pageerror", (error) => this.faults.push(String(error.stack)));
    page.on(
      "console",
      (line) => /Content Security|Trusted/.test(line.text()) && this.faults.push(line.text()),
    );
    page.on(
      "request",
      (request) => request.url().startsWith(url) || this.faults.push(request.url()),
    );
  }

  static async arrive(browser: Browser, url: string, locale = "en-US"): Promise<Visitor> {
    return new Visitor(
      await browser.newPage({ locale, viewport: { width: 1280, height: 800 } }),
      url,
    );
  }

  async open(view: string): Promise<void> {
    await this.page.goto(`${this.#url}/#/${view}`);
  }

  /** In the topmost dialog, if one is open. */
  find(role: Parameters<Page["getByRole"]>[0], name: string): Locator {
    return this.page
      .locator("dialog, body:not(:has(dialog))")
      .last()
      .getByRole(role, { name, exact: true })
      .last();
  }

  /** By keyboard. */
  press(role: "button" | "link", name: string): Promise<void> {
    return this.find(role, name).press("Enter");
  }

  async choose(label: string, choice: string): Promise<void> {
    await this.find("combobox", label).selectOption({ label: choice });
  }

  /** Types into the view's search field, which `/` leads to. */
  async search(text: string): Promise<void> {
    await this.page.getByRole("searchbox").waitFor();
    await this.page.getByRole("heading", { level: 1 }).press("/");
    await this.page.keyboard.press("ControlOrMeta+a");
    await this.page.keyboard.insertText(text);
    await this.page.keyboard.press("Enter");
  }

  sees(text: string | RegExp): Promise<void> {
    return this.page.getByText(text).filter({ visible: true }).first().waitFor();
  }

  /**
   * Has axe-core judge the view, dark on a phone and light on a desk. NARU_SCREENSHOTS names a
   * folder for both.
   */
  async audit(name: string): Promise<void> {
    const { page } = this;
    if (await page.evaluate("window.axe === undefined")) await page.evaluate(axe.source);
    for (const [colorScheme, width] of [
      ["dark", 390],
      ["light", 1280],
    ] as const) {
      await page.emulateMedia({ colorScheme });
      await page.setViewportSize({ width, height: 800 });
      const folder = process.env["NARU_SCREENSHOTS"];
      if (folder !== undefined)
        await page.screenshot({ path: path.join(folder, `${name}-${width}.png`) });
      const violations = await page.evaluate<axe.Result[]>(
        'axe.run({ resultTypes: ["violations"], preload: false }).then((all) => all.violations)',
      );
      this.faults.push(
        ...violations.map(
          ({ id, nodes }) =>
            `${name}, ${colorScheme}: ${id}: ${nodes[0]!.html} ${nodes[0]!.failureSummary}`,
        ),
      );
      assert.ok(
        await page.evaluate("document.documentElement.scrollWidth <= innerWidth"),
        `${name} is wider than ${width} pixels`,
      );
    }
  }
}
