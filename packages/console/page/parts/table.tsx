import type { ComponentChildren, VNode } from "preact";
import { useState } from "preact/hooks";
import { formatCount, t, type Text } from "../language/language.ts";
import { setQueryParams, queryParam } from "../route.ts";
import { Icon } from "./icon.tsx";

export const INITIAL_ROW_COUNT = 100;

export interface Column<Row> {
  readonly title: Text;
  readonly cell: (row: Row) => ComponentChildren;
  /** CSS classes: `number` aligns right, `minor` is hidden on phones, `main` fills the width. */
  readonly variant?: string;
  /** The field to sort by, in descending order, when the header is clicked. */
  readonly sort?: keyof Row & string;
  /** The value to sort by, if it differs from the field. */
  readonly sortValue?: (row: Row) => number | null;
}

interface TableProps<Row> {
  readonly label: Text;
  readonly columns: readonly Column<Row>[];
  readonly rows: readonly Row[];
  readonly keyOf: (row: Row) => string | number;
  readonly empty?: Text;
  /** The total row count if the server truncates the rows. `onMore` then requests more. */
  readonly total?: number;
  readonly onMore?: (limit: number) => void;
  readonly initialRowCount?: number;
  /** Content that a click on a row shows below it. */
  readonly details?: (row: Row) => ComponentChildren;
}

export function Table<Row>(props: TableProps<Row>): VNode {
  const { label, columns, rows, keyOf, details, total = rows.length } = props;
  const [limit, setLimit] = useState(props.initialRowCount ?? INITIAL_ROW_COUNT);
  if (rows.length === 0) return <p class="empty">{t(props.empty ?? "No matches.")}</p>;

  const sortColumn = columns.find((column) => column.sort === queryParam("sort"));
  const valueOf = (row: Row): number =>
    Number(sortColumn!.sortValue?.(row) ?? row[sortColumn!.sort!] ?? -1);
  const sorted = sortColumn === undefined ? rows : rows.toSorted((a, b) => valueOf(b) - valueOf(a));
  const showMore = (): void => {
    setLimit(2 * limit);
    props.onMore?.(2 * limit);
  };

  return (
    <>
      <div class="scroll" tabIndex={0} role="group" aria-label={t(label)}>
        <table>
          <thead>
            <tr>
              {columns.map((column) => (
                <HeaderCell column={column} />
              ))}
              {details && (
                <th scope="col" class="minor">
                  {t("Details")}
                </th>
              )}
            </tr>
          </thead>
          <tbody>
            {sorted.slice(0, limit).map((row) => (
              <TableRow key={keyOf(row)} row={row} columns={columns} details={details} />
            ))}
          </tbody>
        </table>
      </div>
      {total > limit && (
        <div class="card-foot">
          {t("{0} of {1}", formatCount(limit), formatCount(total))}
          <button type="button" onClick={showMore}>
            {t("Show more")}
          </button>
        </div>
      )}
    </>
  );
}

function TableRow<Row>({
  row,
  columns,
  details,
}: {
  row: Row;
  columns: readonly Column<Row>[];
  details: TableProps<Row>["details"];
}): VNode {
  const [isOpen, setOpen] = useState(false);
  const cells = columns.map(({ cell, variant }) => <td class={variant}>{cell(row)}</td>);
  if (details === undefined) return <tr>{cells}</tr>;

  return (
    <>
      <tr class="expandable" onClick={() => setOpen(!isOpen)}>
        {cells}
        <td class="minor">
          <button class="plain" aria-label={t("Details")} aria-expanded={isOpen}>
            <Icon name="expand" />
          </button>
        </td>
      </tr>
      {isOpen && (
        <tr class="expansion">
          <td colSpan={columns.length + 1}>{details(row)}</td>
        </tr>
      )}
    </>
  );
}

function HeaderCell<Row>({ column: { title, variant, sort } }: { column: Column<Row> }): VNode {
  const isSorted = sort === queryParam("sort");
  return (
    <th scope="col" class={variant} aria-sort={isSorted ? "descending" : undefined}>
      {sort === undefined ? (
        t(title)
      ) : (
        <button onClick={() => setQueryParams({ sort: isSorted ? "" : sort })}>{t(title)}</button>
      )}
    </th>
  );
}
