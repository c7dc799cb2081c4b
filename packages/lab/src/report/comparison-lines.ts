import type { Comparison } from "../compare/comparison.ts";
import type { CandidateResult, Row } from "../compare/rows.ts";
import { verdictText } from "../compare/verdict.ts";
import { figureText } from "../units.ts";
import { alignColumns } from "./align-columns.ts";

/** Formats a comparison for a terminal. `--why` candidates appear only in the explanation. */
export function comparisonLines(comparison: Comparison): string[] {
  const { plan, withheld, notes, notMeasured, explanation } = comparison;
  const names = plan.contestants
    .filter(({ without }) => without === undefined)
    .map(({ name }) => name);
  const rows = comparison.rows
    .map((row) => ({ ...row, figures: row.figures.slice(0, names.length) }))
    .filter(
      ({ isDetail, figures }) => !isDetail || figures.some((figure) => (figure?.value ?? 0) > 0),
    );

  const table = alignColumns(
    [
      ["", "", ...names.flatMap((name) => [name, ""])],
      ...rows.flatMap((row, index) => cellsOf(row, rows[index - 1])),
    ],
    (column) => column >= 2 && column % 2 === 0,
  );

  const paragraphs = [
    withheld === undefined ? notes : [withheld, ...notes],
    notMeasured.length === 0 ? [] : ["Not measured:", ...notMeasured.map((line) => `  ${line}`)],
    explanation,
  ];
  return [...table, ...paragraphs.flatMap((lines) => (lines.length === 0 ? [] : ["", ...lines]))];
}

/** Formats a result, such as `41`, `at least 162` or `not measured`. */
export function valueText(figure: CandidateResult | undefined): string {
  if (figure === undefined) return "not measured";
  return `${figure.isAtLeast ? "at least " : ""}${figureText(figure.value)}`;
}

function cellsOf(
  { goal, unit, failure, isDetail, figures }: Row,
  above: Row | undefined,
): string[][] {
  const title = goal === above?.goal ? "" : goal;
  const cells = figures.flatMap((figure) => [
    valueText(figure),
    figure?.verdict === undefined ? "" : verdictText(figure.verdict),
  ]);
  if (failure === undefined) {
    if (isDetail) return [[title, `  ${unit}`, ...cells]];
    const intervals = figures.flatMap((figure) => [
      figure?.interval?.map(figureText).join(" to ") ?? "",
      "",
    ]);
    return [
      [title, unit, ...cells],
      ["", "  range of the rounds", ...intervals],
    ];
  }

  const remarks = figures.flatMap((figure) => [figure?.remark ?? "", ""]);
  return [
    ...(unit === above?.unit ? [] : [[title, unit]]),
    ["", `  ${failure}`, ...cells],
    ...(remarks.some((remark) => remark !== "") ? [["", "", ...remarks]] : []),
  ];
}
