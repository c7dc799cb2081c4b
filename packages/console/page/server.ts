import { useLayoutEffect, useState } from "preact/hooks";
import type { MutationTypes, QueryTypes, Search, SearchEvent, Session } from "../src/api.ts";
import { t } from "./language/language.ts";

const SESSION_KEY = "naru-session";
const POLL_INTERVAL_MS = 3_000;
/** An event on `document` that refetches all active queries. */
const REFETCH_EVENT = "naru-changed";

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
  const postOptions = body === undefined ? {} : { method: "POST", body: JSON.stringify(body) };

  const response = await fetch(`api/${path}`, { headers, signal, ...postOptions }).catch(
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
  signal?: AbortSignal,
): Promise<Queries[Name][1]> {
  const query = new URLSearchParams(input as Record<string, string>).toString();
  return (await request(`${name}?${query}`, undefined, signal)).json();
}

export async function runMutation<Name extends keyof MutationTypes>(
  name: Name,
  input: MutationTypes[Name][0],
): Promise<MutationTypes[Name][1]> {
  const response = await request(name, input);
  document.dispatchEvent(new Event(REFETCH_EVENT));
  return response.json();
}

export async function logIn(login: { user: string; password: string }): Promise<void> {
  localStorage.setItem(SESSION_KEY, await (await request("logIn", login)).json());
  document.dispatchEvent(new Event(REFETCH_EVENT));
}

export async function logOut(): Promise<void> {
  await request("logOut", {}).finally(() => localStorage.removeItem(SESSION_KEY));
  document.dispatchEvent(new Event(REFETCH_EVENT));
}

export async function* searchEvents(
  search: Search,
  signal: AbortSignal,
): AsyncGenerator<SearchEvent> {
  const reader = (await request("records", search, signal))
    .body!.pipeThrough(new TextDecoderStream())
    .getReader();
  let partialLine = "";
  for (let read = await reader.read(); !read.done; read = await reader.read()) {
    const lines = (partialLine + read.value).split("\n");
    partialLine = lines.pop()!;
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
    const unmount = new AbortController();
    let timer = 0;
    let latestRequestId = 0;

    const refresh = async (): Promise<void> => {
      window.clearTimeout(timer);
      const requestId = (latestRequestId += 1);
      const next: typeof query = await runQuery(name, input).then(
        (data) => ({ data }),
        (error: Error) => ({ error: error.message }),
      );
      if (unmount.signal.aborted || requestId !== latestRequestId) return;

      setQuery((before) => ("data" in next ? next : { ...before, ...next }));
      if (!document.hidden && (!once || "error" in next))
        timer = window.setTimeout(() => void refresh(), POLL_INTERVAL_MS);
    };

    for (const event of [REFETCH_EVENT, "visibilitychange"])
      document.addEventListener(event, () => void refresh(), { signal: unmount.signal });
    void refresh();
    return () => {
      unmount.abort();
      window.clearTimeout(timer);
    };
  }, [name, JSON.stringify(input)]);

  return query;
}
