import type { VNode } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import type { Format, Search } from "../../src/api.ts";
import { t, time, timeMsOf, type Text } from "../language/language.ts";
import { withAllOption, Field, fieldsOf, Select, selectOptions } from "../parts/forms.tsx";
import { setQueryParams } from "../route.ts";

const beginnings: Record<Search["from"], Text> = {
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
const FIRST_LOOK_BACK_MS = 3_600_000;

interface Props {
  readonly search: Omit<Search, "rest">;
  readonly partitions: readonly number[];
  /** Called when the form is submitted without changes. */
  readonly onSame: () => void;
}

/** The record search form, with its state in the URL. Selects apply at once, and text on Enter. */
export function SearchForm({ search, partitions, onSame }: Props): VNode {
  const { from, at, mode, filter } = search;
  const typed = useRef<HTMLInputElement>(null);
  useLayoutEffect(() => void (typed.current!.value = filter), [filter]);

  const submit = (event: SubmitEvent): void => {
    event.preventDefault();
    const field = fieldsOf(event.currentTarget as HTMLFormElement);
    const before = location.hash;
    setQueryParams({
      filter: field("filter"),
      at: from === "time" ? timeMsOf(field("at")) : field("at"),
    });
    if (location.hash === before) onSame();
  };

  const choose = (
    label: Text,
    name: "from" | "partition" | "mode" | "keyFormat" | "valueFormat",
    choices: [string, string][],
  ): VNode => (
    <Select
      {...{ label, name, choices }}
      value={search[name]}
      onChange={(value) => setQueryParams({ ...resetBy(name, value), [name]: value })}
    />
  );

  return (
    <form class="search" role="search" onSubmit={submit}>
      {choose("From", "from", selectOptions(beginnings))}
      {from === "offset" && (
        <Field label="Offset">
          <input name="at" type="number" min="0" defaultValue={String(at)} required />
        </Field>
      )}
      {from === "time" && (
        <Field label="Time">
          <input name="at" type="datetime-local" step="1" defaultValue={time(at)} required />
        </Field>
      )}
      {choose("Partition", "partition", withAllOption(partitions))}
      {choose("Key format", "keyFormat", selectOptions(formats))}
      {choose("Value format", "valueFormat", selectOptions(formats))}
      {choose("Search by", "mode", selectOptions(modes))}
      <div class="query">
        <input
          ref={typed}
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
function resetBy(name: string, value: string): Record<string, string | number> {
  if (name === "mode") return { filter: "" };
  if (name !== "from") return {};
  return {
    at: value === "time" ? window.Date.now() - FIRST_LOOK_BACK_MS : value === "offset" ? 0 : "",
  };
}
