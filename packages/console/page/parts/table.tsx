import type { ComponentChildren, VNode } from "preact";
import { useState } from "preact/hooks";
import { count, t, type Text } from "../language/language.ts";
import { setQueryParams, queryParam } from "../route.ts";

export const ROWS_AT_FIRST = 100;

export interface Column<Row> {
  readonly title: Text;
  readonly cell: (row: Row) => ComponentChildren;
  /** CSS classes: `number` aligns right, `minor` is hidden on phones, `main` fills the width. */
  readonly look?: string;
  /** The field to sort by, in descending order, when the header is clicked. */
  readonly sort?: keyof Row & string;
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
  readonly rowsAtFirst?: number;
}

export function Table<Row>(props: TableProps<Row>): VNode {
  const { label, columns, rows, keyOf, total = rows.length } = props;
  const [limit, setLimit] = useState(props.rowsAtFirst ?? ROWS_AT_FIRST);
  if (rows.length === 0) return <p class="empty">{t(props.empty ?? "No matches.")}</p>;
  const sort = columns.find((column) => column.sort === queryParam("sort"))?.sort;
  const sorted =
    sort === undefined
      ? rows
      : rows.toSorted((a, b) => Number(b[sort] ?? -1) - Number(a[sort] ?? -1));
  const more = (): void => {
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
                <Title column={column} />
              ))}
            </tr>
          </thead>
          <tbody>
            {sorted.slice(0, limit).map((row) => (
              <tr key={keyOf(row)}>
                {columns.map(({ cell, look }) => (
                  <td class={look}>{cell(row)}</td>
                ))}
              </tr>
            ))}
          </tbody>
        </table>
      </div>
      {total > limit && (
        <div class="card-foot">
          {t("{0} of {1}", count(limit), count(total))}
          <button onClick={more}>{t("Show more")}</button>
        </div>
      )}
    </>
  );
}

function Title<Row>({ column: { title, look, sort } }: { column: Column<Row> }): VNode {
  const isSorted = sort === queryParam("sort");
  return (
    <th scope="col" class={look} aria-sort={isSorted ? "descending" : undefined}>
      {sort === undefined ? (
        t(title)
      ) : (
        <button onClick={() => setQueryParams({ sort: isSorted ? "" : sort })}>{t(title)}</button>
      )}
    </th>
  );
}
