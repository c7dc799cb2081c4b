const PROGRESS_INTERVAL_MS = 10_000;

/** Counts the results of all test processes, and prints the progress, failures and total. */
export class Report {
  readonly counts = { passed: 0, skipped: 0 };
  readonly #failures: string[] = [];
  readonly #timer = setInterval(() => this.#printProgress(), PROGRESS_INTERVAL_MS);

  fail(title: string, error: string): void {
    this.#failures.push(title);
    console.log(`\nFAILED ${title}\n${indent(error)}\n`);
  }

  printOutput(source: string, output: string): void {
    if (output !== "") console.log(`Output of ${source}:\n${indent(output)}\n`);
  }

  /** Prints the total. Returns whether a test passed and none failed. */
  finish(): boolean {
    clearInterval(this.#timer);
    const { passed, skipped } = this.counts;

    console.log();
    for (const title of this.#failures) console.log(`failed: ${title}`);
    const total = `${passed} passed, ${this.#failures.length} failed`;
    console.log(skipped === 0 ? total : `${total}, ${skipped} skipped`);

    return passed > 0 && this.#failures.length === 0;
  }

  #printProgress(): void {
    const count = this.counts.passed + this.#failures.length;
    console.log(`  ${count} tests after ${Math.round(process.uptime())} s`);
  }
}

function indent(text: string): string {
  return text.trimEnd().replaceAll(/^(?=.)/gm, "    ");
}
