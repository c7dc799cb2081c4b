import type { Comparison } from "../compare/comparison.ts";
import type { Candidate } from "../compare/candidates.ts";
import { planFacts } from "../compare/plan.ts";
import type { CandidateResult, Row } from "../compare/rows.ts";
import { verdictText } from "../compare/verdict.ts";
import { failures } from "../failures/failures.ts";
import { goals, scopes, type Goal } from "../goals/goal-settings.ts";
import { figureText } from "../units.ts";
import { barChart, curveChart, rowTitle, classOf } from "./charts.ts";
import { valueText } from "./comparison-lines.ts";
import { markup, type Markup } from "./markup.ts";
import { goalDefinitions, methodology } from "./methodology.ts";
import { reportStyle } from "./report-style.ts";

type Facts = readonly (readonly [subject: string, text: string])[];

/** The environment of a run, as shown in the report. */
export interface RunEnvironment {
  /** The command line that reproduces the run. */
  readonly command: string;
  /** The date, software versions, machine and cluster. */
  readonly facts: Facts;
  /** Limitations of the measurements. */
  readonly limits: readonly string[];
}

/** Renders the report as one self-contained HTML file without scripts. */
export function reportPage(
  comparison: Comparison,
  { command, facts, limits }: RunEnvironment,
): string {
  const { plan, rows, withheld } = comparison;
  const mainCandidates = plan.contestants.filter(({ without }) => without === undefined);
  const [baseline, ...others] = mainCandidates.map(({ name }) => name);
  const title = `Naru lab: ${plan.sweptKey ?? others.join(" and ")} against ${baseline}`;
  const summary = rows
    .filter(({ isDetail }) => !isDetail)
    .map((row) => ({
      title: markup`<b>${row.goal}</b> ${rowTitle(row)}`,
      cells: mainCandidates.map((_, candidateIndex) =>
        cell(row.figures[candidateIndex], row.figures[candidateIndex]?.remark),
      ),
    }));

  return markup`<!doctype html>
<html lang="en"><head><meta charset="utf-8"><title>${title}</title>
<meta name="viewport" content="width=device-width, initial-scale=1"><link rel="icon" href="data:,">
<style>${{ text: reportStyle }}</style></head>
<body><main><h1>${title}</h1>
${withheld && markup`<p class="notice">${withheld}</p>`}
${table(mainCandidates, summary)}
${list(undefined, comparison.notes)}
${list("Effect of each setting", comparison.explanation)}
${goals.map((goal) => section(goal, comparison))}
${list("Not measured", comparison.notMeasured)}
${list("Limits", limits)}
<h2>Settings</h2>${settingsTable(plan.contestants)}
${list("Method", methodology)}
${factList(plan.failures.map((name) => [name, failures[name].description]))}
<h2>This run</h2>${factList([...facts, ...planFacts(plan)])}
<p>To repeat it:</p><pre>${command}</pre>
</main></body></html>
`.text;
}

function section(goal: Goal, { plan, rows: all }: Comparison): Markup {
  const rows = all.filter((row) => row.goal === goal);
  const names = plan.contestants.map(({ name }) => name);
  const chart = plan.sweptKey === undefined ? barChart : curveChart;
  const isDrawn = ({ isDetail, figures }: Row): boolean =>
    !isDetail && figures.some((figure) => figure !== undefined);
  const lines = rows.map((row) => ({
    title: markup`${rowTitle(row)}`,
    cells: row.figures.map((figure) => cell(figure, figure?.remark ?? rangeText(figure))),
  }));
  return markup`<h2>${goal}</h2><p>${goalDefinitions[goal]}</p>
<div class="charts">${rows.filter(isDrawn).map((row) => chart(row, names))}</div>
${table(plan.contestants, lines)}`;
}

function cell(figure: CandidateResult | undefined, remark: string | undefined): Markup {
  if (figure === undefined) return markup`<td class="faint">${valueText(figure)}</td>`;
  const verdict =
    figure.verdict &&
    markup`<small class="${classOf(figure)}">${verdictText(figure.verdict)}</small>`;
  const remarkMarkup = remark && markup`<small>${remark}</small>`;
  return markup`<td><b>${valueText(figure)}</b>${verdict}${remarkMarkup}</td>`;
}

function rangeText(figure: CandidateResult | undefined): string | undefined {
  if (figure === undefined) return undefined;
  const [low, high] = [Math.min(...figure.values), Math.max(...figure.values)].map(figureText);
  return low === high ? undefined : `${low} to ${high}`;
}

function settingsTable(candidates: readonly Candidate[]): Markup {
  const lines = scopes.flatMap((scope) => {
    const keys = new Set(candidates.flatMap(({ settings }) => Object.keys(settings[scope])));
    return [...keys].map((key) => {
      const values = candidates.map(({ settings }) => settings[scope][key] ?? "default");
      return {
        title: markup`<span class="faint">${scope}</span> ${key}`,
        cells: values.map(
          (value) => markup`<td class="${value === values[0] ? "faint" : "changed"}">${value}</td>`,
        ),
      };
    });
  });
  return table(candidates, lines);
}

function table(
  candidates: readonly Candidate[],
  lines: readonly { title: Markup; cells: Markup[] }[],
): Markup {
  const head = candidates.map(({ name }) => markup`<th scope="col">${name}</th>`);
  const body = lines.map(
    ({ title, cells }) => markup`<tr><th scope="row">${title}</th>${cells}</tr>\n`,
  );
  return markup`<div class="scroll"><table><thead><tr><td></td>${head}</tr></thead>
<tbody>${body}</tbody></table></div>`;
}

function list(title: string | undefined, lines: readonly string[]): Markup | undefined {
  if (lines.length === 0) return undefined;
  const items = lines.map((line) => markup`<li>${line}</li>`);
  return markup`${title && markup`<h2>${title}</h2>`}<ul>${items}</ul>`;
}

function factList(facts: Facts): Markup {
  const items = facts.map(([subject, text]) => markup`<dt>${subject}</dt><dd>${text}</dd>`);
  return markup`<dl>${items}</dl>`;
}
