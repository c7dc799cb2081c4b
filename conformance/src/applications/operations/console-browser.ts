import assert from "node:assert/strict";
import * as path from "node:path";
import axe from "axe-core";
import type { Browser, Locator, Page } from "playwright-core";

const WAIT_MS = 90_000;

/** Drives the console in a browser, locating elements by their accessible roles and names. */
export class Visitor {
  readonly page: Page;
  /** Script errors, Content Security Policy and accessibility violations, and external requests. */
  readonly problems: string[] = [];
  readonly #url: string;

  private constructor(page: Page, url: string) {
    this.page = page;
    this.#url = url;
    page.setDefaultTimeout(WAIT_MS);
    page.on("pageerror", (error) => this.problems.push(String(error.stack)));
    page.on(
      "console",
      (line) => /Content Security|Trusted/.test(line.text()) && this.problems.push(line.text()),
    );
    page.on(
      "request",
      (request) => request.url().startsWith(url) || this.problems.push(request.url()),
    );
  }

  static async create(browser: Browser, url: string, locale = "en-US"): Promise<Visitor> {
    return new Visitor(
      await browser.newPage({ locale, viewport: { width: 1280, height: 800 } }),
      url,
    );
  }

  async open(view: string): Promise<void> {
    await this.page.goto(`${this.#url}/#/${view}`);
  }

  /** Locates an element, within the topmost dialog if one is open. */
  find(role: Parameters<Page["getByRole"]>[0], name: string): Locator {
    return this.page
      .locator("dialog, body:not(:has(dialog))")
      .last()
      .getByRole(role, { name, exact: true })
      .last();
  }

  /** Activates a button or link with the keyboard. */
  press(role: "button" | "link", name: string): Promise<void> {
    return this.find(role, name).press("Enter");
  }

  async choose(label: string, choice: string): Promise<void> {
    await this.find("combobox", label).selectOption({ label: choice });
  }

  /** Focuses the search field with the `/` shortcut, then submits the text. */
  async search(text: string): Promise<void> {
    await this.page.getByRole("searchbox").waitFor();
    await this.page.getByRole("heading", { level: 1 }).press("/");
    await this.page.keyboard.press("ControlOrMeta+a");
    await this.page.keyboard.insertText(text);
    await this.page.keyboard.press("Enter");
  }

  async logIn(token: string): Promise<void> {
    await this.page.locator("[type=password]").fill(token);
    await this.page.keyboard.press("Enter");
  }

  waitForDialogToClose(): Promise<void> {
    return this.page.getByRole("dialog").waitFor({ state: "detached" });
  }

  waitForText(text: string | RegExp): Promise<void> {
    return this.page.getByText(text).filter({ visible: true }).first().waitFor();
  }

  /**
   * Audits the view with axe-core, in dark mode at phone width and in light mode at desktop width.
   * Saves a screenshot of each in the NARU_SCREENSHOTS directory, if that variable is set.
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
      const directory = process.env["NARU_SCREENSHOTS"];
      if (directory !== undefined)
        await page.screenshot({ path: path.join(directory, `${name}-${width}.png`) });
      const violations = await page.evaluate<axe.Result[]>(
        'axe.run({ resultTypes: ["violations"], preload: false }).then((all) => all.violations)',
      );
      this.problems.push(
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
