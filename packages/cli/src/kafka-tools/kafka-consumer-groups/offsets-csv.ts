// The CSV that `--export` writes and `--from-file` reads. It has no header. A row is
// `topic,partition,offset` if one group was named, and `group,topic,partition,offset` otherwise.
import type { NewOffset } from "@naru/client/tools";
import { messageOf } from "@naru/runtime";
import { parse } from "csv-parse/sync";
import { stringify } from "csv-stringify/sync";

export type GroupPlan = readonly [groupId: string, offsets: readonly NewOffset[]];

/** Kafka's tool quotes a name that is long, or contains a character that sorts before `-`. */
const NEEDS_QUOTES = /^.{25,}$|[^--\u{10FFFF}]/su;
/** A spreadsheet evaluates such a cell unless an apostrophe precedes it. */
const FORMULA = /^'*[=+\-@\t\r]/;

/** Formats the plans as CSV. */
export function formatOffsets(
  plans: readonly GroupPlan[],
  { hasGroups }: { hasGroups: boolean },
): string {
  const rows = plans.flatMap(([groupId, offsets]) => {
    const group = hasGroups ? [FORMULA.test(groupId) ? `'${groupId}` : groupId] : [];
    return offsets.map(({ topic, partition, offset }) => [...group, topic, partition, offset]);
  });
  return stringify(rows, { quoted_match: NEEDS_QUOTES });
}

/** Parses the offsets of each group. Throws with the file and the line of the first invalid row. */
export function parseOffsets(
  { name, text }: { readonly name: string; readonly text: string },
  groupIds: readonly string[],
): Map<string, readonly NewOffset[]> {
  const plan = new Map<string, NewOffset[]>();
  for (const { record, info } of rowsOf(name, text)) {
    const cells = record.slice(0, record.findLastIndex((cell) => cell !== "") + 1);
    const [topic = "", partition = "", offset = ""] = cells.slice(-3);
    const groupId = groupOf(cells, groupIds);
    if (groupId === undefined || !/^\d+$/.test(partition) || !/^\d+$/.test(offset)) {
      throw new Error(
        `${name} line ${info.lines}: found '${cells.join(",")}', expected [group,]topic,partition,offset ` +
          "with whole numbers, as --export writes it.",
      );
    }

    const offsets = plan.get(groupId) ?? [];
    plan.set(groupId, offsets);
    offsets.push({ topic, partition: Number(partition), offset: Number(offset) });
  }

  return plan;
}

interface Row {
  readonly record: string[];
  readonly info: { readonly lines: number };
}

function rowsOf(name: string, text: string): Row[] {
  try {
    return parse(text, {
      // Spreadsheets in many locales write semicolons.
      delimiter: text.includes(",") ? "," : [";", "\t"],
      info: true,
      trim: true,
      relax_column_count: true,
      relax_quotes: true,
      skip_records_with_empty_values: true,
    }) as unknown as Row[];
  } catch (cause) {
    throw new Error(`${name} is not valid CSV. ${messageOf(cause)}`, { cause });
  }
}

function groupOf(cells: readonly string[], groupIds: readonly string[]): string | undefined {
  if (cells.length === 3) return groupIds.length === 1 ? groupIds[0] : undefined;
  const [cell] = cells;
  if (cells.length !== 4 || cell === undefined) return undefined;
  const isEscaped = cell.startsWith("'") && FORMULA.test(cell) && !groupIds.includes(cell);
  return isEscaped ? cell.slice(1) : cell;
}
