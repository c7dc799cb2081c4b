/** The result of decompression. It is plain data, so a worker thread can return it. */
export type Decompressed =
  | { readonly ok: true; readonly bytes: Uint8Array }
  | {
      readonly ok: false;
      /** Whether the output would exceed the budget, or the input is corrupt. */
      readonly fault: "over-budget" | "damaged";
      readonly reason: string;
    };

/** Returns the failure for output that would exceed the budget. */
export function overBudgetResult(foundBytes: string, budgetBytes: number): Decompressed {
  const reason = `decompresses to ${foundBytes} bytes, expected at most ${budgetBytes}`;
  return { ok: false, fault: "over-budget", reason };
}

/** Returns the failure for input that is not in the codec's format. */
export function corruptInputResult(reason: string): Decompressed {
  return { ok: false, fault: "damaged", reason };
}
