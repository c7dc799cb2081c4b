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

/** The record search form, with its state in the URL. Selects apply at once, and text on Enter. */
export function SearchForm({ search, partitions, onResubmit }: Props): VNode {
  const { from, at, mode, filter } = search;
  const filterInput = useRef<HTMLInputElement>(null);
  useLayoutEffect(() => void (filterInput.current!.value = filter), [filter]);

  const submit = (event: SubmitEvent): void => {
    event.preventDefault();
    const field = fieldsOf(event.currentTarget as HTMLFormElement);
    const before = location.hash;
    setQueryParams({
      filter: field("filter"),
      at: from === "time" ? timeMsOf(field("at")) : field("at"),
    });
    if (location.hash === before) onResubmit();
  };

  const renderSelect = (
    label: Text,
    name: "from" | "partition" | "mode" | "keyFormat" | "valueFormat",
    choices: [string, string][],
  ): VNode => (
    <Select
      {...{ label, name, choices }}
      value={search[name]}
      onChange={(value) => setQueryParams({ ...paramsToReset(name, value), [name]: value })}
    />
  );

  return (
    <form class="search" role="search" onSubmit={submit}>
      {renderSelect("From", "from", selectOptions(startLabels))}
      {from === "offset" && (
        <Field label="Offset">
          <input name="at" type="number" min="0" defaultValue={String(at)} required />
        </Field>
      )}
      {from === "time" && (
        <Field label="Time">
          <input name="at" type="datetime-local" step="1" defaultValue={formatTime(at)} required />
        </Field>
      )}
      {renderSelect("Partition", "partition", withAllOption(partitions))}
      {renderSelect("Key format", "keyFormat", selectOptions(formats))}
      {renderSelect("Value format", "valueFormat", selectOptions(formats))}
      {renderSelect("Search by", "mode", selectOptions(modes))}
      <div class="query">
        <input
          ref={filterInput}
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

/** Returns the parameters to reset when the search mode or start position changes. */
function paramsToReset(name: string, value: string): Record<string, string | number> {
  if (name === "mode") return { filter: "" };
  if (name !== "from") return {};
  return {
    at: value === "time" ? window.Date.now() - DEFAULT_LOOKBACK_MS : value === "offset" ? 0 : "",
  };
}
