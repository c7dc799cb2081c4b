/** Formats rows as space-separated columns, each of a given width or as wide as its widest cell. */
export function formatColumns(
  rows: readonly (readonly string[])[],
  minWidths: readonly (number | undefined)[],
): string[] {
  const widths = minWidths.map((minWidth, index) => {
    if (minWidth === undefined) return 0;
    return Math.max(minWidth, ...rows.map((row) => row[index]?.length ?? 0));
  });
  return rows.map((row) => row.map((cell, index) => cell.padEnd(widths[index] ?? 0)).join(" "));
}
