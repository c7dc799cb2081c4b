/** The start of a line that begins a field of the outermost message. */
const FIELD_START = /\n(?=[\w[])/;

/**
 * Sorts printed options by name, and likewise the fields of their message values. The items of a
 * repeated field or a map keep their order, as in Confluent's registry.
 */
export function sortOptions(options: readonly string[]): string[] {
  return options
    .map((option) => ({ name: /[[\w][\w.]*/.exec(option)![0], text: withSortedFields(option) }))
    .sort((a, b) => compareNames(a.name, b.name))
    .map(({ text }) => text);
}

function compareNames(a: string, b: string): number {
  return Number(a > b) - Number(a < b);
}

/** A message value has one field per line, indented by two spaces. */
function withSortedFields(option: string): string {
  const lines = option.split("\n");
  if (lines.length < 3) return option;

  const body = lines.slice(1, -1).map((line) => line.slice(2));
  const fields = sortOptions(body.join("\n").split(FIELD_START));
  return `${[lines[0], ...fields].join("\n").replaceAll("\n", "\n  ")}\n${lines.at(-1)}`;
}
