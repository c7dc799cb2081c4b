// The view is the URL's fragment: `#/topics/orders?tab=readers`. The server never sees it, and the
// page works below any path of a proxy.
import { useEffect, useState } from "preact/hooks";

type Settings = Readonly<Record<string, string | number>>;

/** `["topics", "orders"]`; empty texts where the fragment has none. */
export function place(): [section: string, name: string] {
  const [, section = "", name = ""] = location.hash.split("?")[0]!.split("/");
  try {
    return [section, decodeURIComponent(name)];
  } catch {
    return [section, name];
  }
}

function settings(): URLSearchParams {
  return new URLSearchParams(location.hash.replace(/^[^?]*/, ""));
}

/** One setting of the view; empty when it is not set. */
export function setting(name: string): string {
  return settings().get(name) ?? "";
}

/** A setting that is one of these; the first when it is none of them. */
export function chosen<Choice extends string>(name: string, choices: readonly Choice[]): Choice {
  return choices.find((choice) => choice === setting(name)) ?? choices[0]!;
}

export function link(section: string, name: string | number = "", given: Settings = {}): string {
  const pairs = Object.entries(given).flatMap(([key, value]) =>
    value === "" ? [] : [[key, String(value)]],
  );
  const query = pairs.length === 0 ? "" : `?${new URLSearchParams(pairs).toString()}`;
  return `#/${section}${name === "" ? "" : `/${encodeURIComponent(name)}`}${query}`;
}

/** This view with some settings changed. */
export function linkWith(changed: Settings): string {
  return link(...place(), { ...Object.fromEntries(settings()), ...changed });
}

/** Changes settings without a further step in the browser's history. */
export function adjust(changed: Settings): void {
  history.replaceState(null, "", linkWith(changed));
  dispatchEvent(new Event("hashchange"));
}

/** Draws the component again when the URL changes. */
export function useRoute(): void {
  const [, setHash] = useState(location.hash);
  useEffect(() => {
    const onChange = (): void => setHash(location.hash);
    addEventListener("hashchange", onChange);
    onChange();
    return () => removeEventListener("hashchange", onChange);
  }, []);
}
