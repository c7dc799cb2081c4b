import type { LagView } from "@naru/monitor";
import {
  durationText,
  warningTexts,
  worstFirst,
  type GroupSummary,
  type Health,
  type LagFigures,
  type MonitorStatus,
} from "@naru/monitor/words";
import { escapeControls } from "@naru/runtime";
import { groupSummaryLines, groupsTable, partitionsTable } from "./lag-tables.ts";

export const ESCAPE = "\u001b";
const BACKSPACES = new Set(["\u007f", "\b"]);
const cursorMoves: Readonly<Record<string, number>> = {
  [`${ESCAPE}[A`]: -1,
  k: -1,
  [`${ESCAPE}[B`]: 1,
  j: 1,
  [`${ESCAPE}[5~`]: -20,
  [`${ESCAPE}[6~`]: 20,
};

/** The sort orders. Rows are pre-sorted by name, which therefore breaks ties. */
const sortOrders: readonly (readonly [string, (a: LagFigures, b: LagFigures) => number])[] = [
  ["least healthy first", worstFirst],
  ["by lag", (a, b) => (b.lag ?? -1) - (a.lag ?? -1)],
  ["by waiting time", (a, b) => (b.waitingMs ?? -1) - (a.waitingMs ?? -1)],
  ["by name", () => 0],
];

export interface ScreenLine {
  readonly text: string;
  readonly style?: Health | "title" | "chosen";
}

export interface ScreenState {
  readonly view: Pick<LagView, "summaries" | "group">;
  readonly status: MonitorStatus;
  readonly nowMs: number;
  readonly rows: number;
}

interface Page {
  readonly head: readonly string[];
  /** The formatted table, including its header row. */
  readonly table: readonly string[];
  readonly rows: readonly LagFigures[];
}

/** The state of the interactive `naru lag` view. It handles key presses and renders lines. */
export class LagScreen {
  #openGroupId: string | undefined;
  #sortIndex = 0;
  #filter = "";
  #isEditingFilter = false;
  #selected = 0;
  /** The groups in the order in which they were last rendered. */
  #groups: readonly GroupSummary[] = [];

  constructor(groupId: string | undefined) {
    this.#openGroupId = groupId;
  }

  /** Handles a key press. Returns false if the key quits the view. */
  handleKey(key: string): boolean {
    if (key === "\u0003" || (key === "q" && !this.#isEditingFilter)) return false;
    if (this.#isEditingFilter) this.#editFilter(key);
    else if (key === "/") this.#isEditingFilter = true;
    else if (key === "s") this.#sortIndex = (this.#sortIndex + 1) % sortOrders.length;
    else if (key === "\r") this.#open(this.#openGroupId ?? this.#groups[this.#selected]?.groupId);
    else if (key === ESCAPE) this.#open(undefined);
    else this.#selected += cursorMoves[key] ?? 0;
    return true;
  }

  /** Renders at most `rows` lines, scrolled so that the selected row is visible. */
  lines(state: ScreenState): ScreenLine[] {
    const page =
      this.#openGroupId === undefined
        ? this.#groupsPage(state)
        : this.#groupPage(state, this.#openGroupId);
    this.#selected = Math.max(0, Math.min(this.#selected, page.rows.length - 1));
    const [titles = "", ...texts] = page.table;

    const head = [
      ...this.#statusLines(state),
      ...page.head.map((text) => ({ text })),
      { text: titles, style: "title" as const },
    ];
    // Repeat the selected group's reason below the table, as a narrow terminal truncates it.
    const reason = escapeControls(this.#groups[this.#selected]?.reason ?? "");
    const footer = this.#isEditingFilter
      ? `Filter: ${this.#filter}_`
      : "↑↓ select   Enter open   Esc back   s sort   / filter   q quit";

    const bodyHeight = Math.max(1, state.rows - head.length - 3);
    const first = Math.max(0, this.#selected - bodyHeight + 1);
    const body = texts.map((text, index): ScreenLine => ({
      text,
      style: index === this.#selected ? "chosen" : page.rows[index]!.health,
    }));

    return [
      ...head,
      ...body.slice(first, first + bodyHeight),
      { text: "" },
      { text: reason },
      { text: footer },
    ].slice(0, state.rows);
  }

  #statusLines({ status, nowMs }: ScreenState): ScreenLine[] {
    const age = durationText(nowMs - (status.updatedMs ?? nowMs));
    const filter = this.#filter === "" ? "" : `, filter '${this.#filter}'`;
    return [
      status.isUp
        ? { text: `Lag ${age} ago, ${sortOrders[this.#sortIndex]![0]}${filter}` }
        : {
            text: escapeControls(
              `No broker is responding, so this data is ${age} old: ${status.failure}`,
            ),
            style: "down",
          },
      ...warningTexts(status)
        .slice(0, 2)
        .map((text) => ({ text: escapeControls(text) })),
      { text: "" },
    ];
  }

  #groupsPage({ view }: ScreenState): Page {
    const selectedId = this.#selected > 0 ? this.#groups[this.#selected]?.groupId : undefined;
    const all = view.summaries().sort((a, b) => (a.groupId < b.groupId ? -1 : 1));
    this.#groups = this.#filterAndSort(all, ({ groupId }) => groupId);
    // Keep the same group selected when the order changes.
    if (selectedId !== undefined)
      this.#selected = this.#groups.findIndex(({ groupId }) => groupId === selectedId);
    return {
      head: all.length === 0 ? ["There are no consumer groups yet.", ""] : [],
      table: groupsTable(this.#groups),
      rows: this.#groups,
    };
  }

  #groupPage({ view }: ScreenState, groupId: string): Page {
    const group = view.group(groupId);
    const rows = this.#filterAndSort(
      group?.partitions ?? [],
      ({ topic, partition }) => `${topic}-${partition}`,
    );
    return {
      head:
        group === undefined
          ? [escapeControls(`${groupId} no longer exists.`)]
          : groupSummaryLines(group),
      table: partitionsTable(rows),
      rows,
    };
  }

  #filterAndSort<Row extends LagFigures>(
    rows: readonly Row[],
    nameOf: (row: Row) => string,
  ): Row[] {
    const filter = this.#filter.toLowerCase();
    return rows
      .filter((row) => nameOf(row).toLowerCase().includes(filter))
      .sort(sortOrders[this.#sortIndex]![1]);
  }

  #open(groupId: string | undefined): void {
    this.#openGroupId = groupId;
    this.#groups = [];
    this.#filter = "";
    this.#selected = 0;
  }

  #editFilter(key: string): void {
    this.#isEditingFilter = key !== "\r" && key !== ESCAPE;
    if (key === ESCAPE) this.#filter = "";
    else if (BACKSPACES.has(key)) this.#filter = this.#filter.slice(0, -1);
    else if (escapeControls(key) === key) this.#filter += key;
  }
}
