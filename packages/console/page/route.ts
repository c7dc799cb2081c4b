// Hash-based routing, as in `#/topics/orders?tab=readers`. The fragment is never sent to the
// server, so the page works under any reverse proxy path.
import { useEffect, useState } from "preact/hooks";

type QueryParams = Readonly<Record<string, string | number>>;

/** Returns the route's segments, such as `["topics", "orders"]`. Missing segments are empty. */
export function routeSegments(): [section: string, name: string] {
  const [, section = "", name = ""] = location.hash.split("?")[0]!.split("/");
  try {
    return [section, decodeURIComponent(name)];
  } catch {
    return [section, name];
  }
}

function currentParams(): URLSearchParams {
  return new URLSearchParams(location.hash.replace(/^[^?]*/, ""));
}

/** Returns a query parameter of the route, or an empty string if it is not set. */
export function queryParam(name: string): string {
  return currentParams().get(name) ?? "";
}

/** Returns a query parameter if it is one of `choices`, and otherwise the first choice. */
export function choiceParam<Choice extends string>(
  name: string,
  choices: readonly Choice[],
): Choice {
  return choices.find((choice) => choice === queryParam(name)) ?? choices[0]!;
}

export function link(
  section: string,
  name: string | number = "",
  params: QueryParams = {},
): string {
  const pairs = Object.entries(params).flatMap(([key, value]) =>
    value === "" ? [] : [[key, String(value)]],
  );
  const query = pairs.length === 0 ? "" : `?${new URLSearchParams(pairs).toString()}`;
  return `#/${section}${name === "" ? "" : `/${encodeURIComponent(name)}`}${query}`;
}

/** Returns a link to the current view with some query parameters changed. */
export function linkWith(changed: QueryParams): string {
  return link(...routeSegments(), { ...Object.fromEntries(currentParams()), ...changed });
}

/** Updates query parameters without adding a browser history entry. */
export function setQueryParams(changed: QueryParams): void {
  history.replaceState(null, "", linkWith(changed));
  dispatchEvent(new Event("hashchange"));
}

/** Re-renders the component when the URL changes. */
export function useRoute(): void {
  const [, setHash] = useState(location.hash);
  useEffect(() => {
    const onChange = (): void => setHash(location.hash);
    addEventListener("hashchange", onChange);
    onChange();
    return () => removeEventListener("hashchange", onChange);
  }, []);
}
