import type { VNode } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import type { Format, Search } from "../../src/api.ts";
import { t, formatTime, timeMsOf, type Text } from "../language/language.ts";
import { withAllOption, Field, fieldsOf, Select, selectOptions } from "../parts/forms.tsx";
import { setQueryParams } from "../route.ts";

const startLabels: Record<Search["from"], Text> = {
  newest: "Newest",
  oldest: "Oldest",
  offset: "An offset",
  time: "A time",
  live: "Live",
};
const modes: Record<Search["mode"], Text> = { text: "Text", cel: "Expression" };
const formats: Record<Format, Text> = {
  auto: "Automatic",
  text: "Text",
  json: "JSON",
  integer: "Integer",
  float: "Float",
  hex: "Hex",
  registry: "Schema",
};
const DEFAULT_LOOKBACK_MS = 3_600_000;

interface Props {
  readonly search: Omit<Search, "rest">;
  readonly partitions: readonly number[];
  /** Called when the form is submitted without changes. */
  readonly onResubmit: () => void;
}

/**
 * The record search form, with its state in the URL. Enter or a change of a select applies all
 * fields, so that the form always describes the results.
 */
export function SearchForm({ search, partitions, onResubmit }: Props): VNode {
  const { from, at, mode, filter, partition } = search;
  const form = useRef<HTMLFormElement>(null);
  useLayoutEffect(() => showSearch(form.current!, search), [JSON.stringify(search)]);

  const submit = (event: SubmitEvent): void => {
    event.preventDefault();
    const params = typedParams(form.current!, search);
    setQueryParams(params);
    if (params["filter"] === filter && Number(params["at"] ?? at) === at) onResubmit();
  };

  // A link can name a partition that does not exist.
  const partitionChoices = [...new Set([...partitions.map(String), partition])].filter(Boolean);

  const renderSelect = (
    label: Text,
    name: "from" | "partition" | "mode" | "keyFormat" | "valueFormat",
    choices: [string, string][],
  ): VNode => (
    <Select
      {...{ label, name, choices }}
      value={search[name]}
      onChange={(value) =>
        setQueryParams({
          ...typedParams(form.current!, search),
          ...paramsToReset(name, value),
          [name]: value,
        })
      }
    />
  );

  return (
    <form ref={form} class="search" role="search" onSubmit={submit}>
      {renderSelect("From", "from", selectOptions(startLabels))}
      {from === "offset" && (
        <Field label="Offset">
          <input name="at" type="number" min="0" required />
        </Field>
      )}
      {from === "time" && (
        <Field label="Time">
          <input name="at" type="datetime-local" step="1" required />
        </Field>
      )}
      {renderSelect("Partition", "partition", withAllOption(partitionChoices))}
      {renderSelect("Key format", "keyFormat", selectOptions(formats))}
      {renderSelect("Value format", "valueFormat", selectOptions(formats))}
      {renderSelect("Search by", "mode", selectOptions(modes))}
      <div class="query">
        <input
          name="filter"
          type="search"
          spellcheck={false}
          aria-label={t("Search")}
          aria-keyshortcuts="/"
          placeholder={
            mode === "cel" ? 'record.value.city == "Seoul"' : t("Text in key, value or headers")
          }
        />
        <button>{t("Search")}</button>
      </div>
    </form>
  );
}

function inputNamed(form: HTMLFormElement, name: "filter" | "at"): HTMLInputElement | null {
  return form.querySelector(`input[name=${name}]`);
}

/** Replaces the text in the form's inputs with the parameters of the search. */
function showSearch(form: HTMLFormElement, { from, at, filter }: Props["search"]): void {
  inputNamed(form, "filter")!.value = filter;
  const atInput = inputNamed(form, "at");
  if (atInput !== null) atInput.value = from === "time" ? formatTime(at) : String(at);
}

/** Returns the parameters in the form's inputs. An invalid start position is omitted. */
function typedParams(
  form: HTMLFormElement,
  { from }: Props["search"],
): Record<string, string | number> {
  const field = fieldsOf(form);
  if (inputNamed(form, "at")?.validity.valid !== true) return { filter: field("filter") };
  return { filter: field("filter"), at: from === "time" ? timeMsOf(field("at")) : field("at") };
}

/** Returns the parameters to reset when the search mode or start position changes. */
function paramsToReset(name: string, value: string): Record<string, string | number> {
  if (name === "mode") return { filter: "" };
  if (name !== "from") return {};
  if (value === "time")
    return { at: timeMsOf(formatTime(window.Date.now() - DEFAULT_LOOKBACK_MS)) };
  return { at: value === "offset" ? 0 : "" };
}
