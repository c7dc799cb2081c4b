import { useLayoutEffect, useState } from "preact/hooks";
import type { Changes, QueryTypes, Search, SearchEvent, Session } from "../src/api.ts";
import { t } from "./language/language.ts";

const SESSION_KEY = "naru-session";
const POLL_INTERVAL_MS = 3_000;
/** An event on `document` that refetches all active queries. */
const CHANGED = "naru-changed";

async function request(
  path: string,
  body?: object,
  signal: AbortSignal | null = null,
): Promise<Response> {
  const session = localStorage.getItem(SESSION_KEY);
  const headers = {
    "x-naru-console": "1",
    ...(session === null ? {} : { authorization: `Bearer ${session}` }),
  };
  const sent = body === undefined ? {} : { method: "POST", body: JSON.stringify(body) };

  const response = await fetch(`api/${path}`, { headers, signal, ...sent }).catch(
    (cause: unknown) => {
      throw new Error(t("The console server is not responding."), { cause });
    },
  );
  if (response.ok) return response;

  const text = await response.text();
  throw new Error(
    text.startsWith("{") ? (JSON.parse(text) as { error: string }).error : text.slice(0, 300),
  );
}

type Queries = QueryTypes & { session: [object, Session] };

export async function runQuery<Name extends keyof Queries>(
  name: Name,
  input: Queries[Name][0],
): Promise<Queries[Name][1]> {
  return (
    await request(`${name}?${new URLSearchParams(input as Record<string, string>).toString()}`)
  ).json();
}

export async function change<Name extends keyof Changes>(
  name: Name,
  input: Changes[Name][0],
): Promise<Changes[Name][1]> {
  const response = await request(name, input);
  document.dispatchEvent(new Event(CHANGED));
  return response.json();
}

export async function logIn(login: { user: string; password: string }): Promise<void> {
  localStorage.setItem(SESSION_KEY, await (await request("logIn", login)).json());
  document.dispatchEvent(new Event(CHANGED));
}

export async function logOut(): Promise<void> {
  await request("logOut", {}).finally(() => localStorage.removeItem(SESSION_KEY));
  document.dispatchEvent(new Event(CHANGED));
}

export async function* searchEvents(
  search: Search,
  signal: AbortSignal,
): AsyncGenerator<SearchEvent> {
  const reader = (await request("records", search, signal))
    .body!.pipeThrough(new TextDecoderStream())
    .getReader();
  let rest = "";
  for (let read = await reader.read(); !read.done; read = await reader.read()) {
    const lines = (rest + read.value).split("\n");
    rest = lines.pop()!;
    for (const line of lines) yield JSON.parse(line) as SearchEvent;
  }
}

/** The state of a query. The last data is kept during a refetch, and if the refetch fails. */
export interface QueryState<Data> {
  readonly data?: Data;
  readonly error?: string;
}

/**
 * Runs a query now and after each mutation. Unless `once` is set, it also polls while the page is
 * visible.
 */
export function useQuery<Name extends keyof Queries>(
  name: Name,
  input: Queries[Name][0],
  { once = false } = {},
): QueryState<Queries[Name][1]> {
  const [query, setQuery] = useState<QueryState<Queries[Name][1]>>({});
  useLayoutEffect(() => {
    const left = new AbortController();
    let timer = 0;
    let latest = 0;

    const refresh = async (): Promise<void> => {
      window.clearTimeout(timer);
      const requestId = (latest += 1);
      const next: typeof query = await runQuery(name, input).then(
        (data) => ({ data }),
        (error: Error) => ({ error: error.message }),
      );
      if (left.signal.aborted || requestId !== latest) return;

      setQuery((before) => ("data" in next ? next : { ...before, ...next }));
      if (!document.hidden && (!once || "error" in next))
        timer = window.setTimeout(() => void refresh(), POLL_INTERVAL_MS);
    };

    for (const event of [CHANGED, "visibilitychange"])
      document.addEventListener(event, () => void refresh(), { signal: left.signal });
    void refresh();
    return () => {
      left.abort();
      window.clearTimeout(timer);
    };
  }, [name, JSON.stringify(input)]);

  return query;
}
