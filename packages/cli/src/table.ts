import { escapeControls } from "@naru/runtime";

/** The definition of a table column. */
export interface Column<Row> {
  readonly title: string;
  /** Whether the column is right-aligned. */
  readonly isNumber?: boolean;
  readonly cell: (row: Row) => string | number;
}

/** Formats a table with a header row. Each column is as wide as its widest cell. */
export function table<Row>(columns: readonly Column<Row>[], rows: readonly Row[]): string[] {
  const cells = rows.map((row) => columns.map(({ cell }) => escapeControls(String(cell(row)))));
  const titles = columns.map(({ title }) => title);
  const widths = titles.map((title, index) =>
    Math.max(title.length, ...cells.map((line) => line[index]?.length ?? 0)),
  );
  const line = (args: readonly string[]): string =>
    args
      .map((cell, index) => {
        const width = widths[index] ?? 0;
        return columns[index]?.isNumber === true ? cell.padStart(width) : cell.padEnd(width);
      })
      .join("  ")
      .trimEnd();
  return [line(titles), ...cells.map(line)];
}
