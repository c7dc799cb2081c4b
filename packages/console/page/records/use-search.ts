import { useLayoutEffect, useRef, useState } from "preact/hooks";
import type { OffsetRange, Search, SearchEvent, ShownRecord } from "../../src/api.ts";
import { t } from "../language/language.ts";
import { searchEvents } from "../server.ts";

const LIVE_RECORDS_MAX = 200;
const WARNINGS_MAX = 5;
/** An event on `document` that reruns the current search. */
export const RECORDS_CHANGED = "naru-records-changed";

export interface SearchResults {
  readonly state: "running" | "stopped" | "failed" | "done";
  readonly records: readonly ShownRecord[];
  readonly progress: SearchEvent["progress"];
  readonly warnings: readonly string[];
  /** Whether some partitions could not be searched. */
  readonly isIncomplete: boolean;
  /** The unread ranges after the last complete page, and the number of records up to there. */
  readonly next: { readonly rest: readonly OffsetRange[]; readonly recordCount: number };
  readonly error: string | undefined;
}

export interface SearchHandle extends SearchResults {
  /** Runs the search from the start. */
  readonly run: () => void;
  /** Loads the page after the last complete one. */
  readonly showMore: () => void;
  readonly stop: () => void;
}

const INITIAL_RESULTS: SearchResults = {
  state: "running",
  records: [],
  progress: undefined,
  warnings: [],
  isIncomplete: false,
  next: { rest: [], recordCount: 0 },
  error: undefined,
};

/**
 * Runs a search whenever its parameters change. Unmounting aborts the request, which also stops the
 * scan on the server.
 */
export function useSearch(search: Omit<Search, "rest">): SearchHandle {
  const [results, setResults] = useState(INITIAL_RESULTS);
  const abortController = useRef(new AbortController());
  const isLive = search.from === "live";

  const read = async (start: SearchResults): Promise<void> => {
    abortController.current.abort();
    const { signal } = (abortController.current = new AbortController());
    const onEvent = (event: SearchEvent): void =>
      setResults((before) => (signal.aborted ? before : withEvent(before, event, { isLive })));

    setResults(start);
    try {
      for await (const event of searchEvents({ ...search, rest: start.next.rest }, signal)) {
        onEvent(event);
        if ((event.rest ?? event.error) !== undefined) return;
      }
      onEvent({ error: t("The console server is not responding.") });
    } catch (error) {
      onEvent({ error: (error as Error).message });
    }
  };

  const run = (): void => void read(INITIAL_RESULTS);
  useLayoutEffect(() => {
    run();
    if (!isLive) document.addEventListener(RECORDS_CHANGED, run);
    return () => {
      abortController.current.abort();
      document.removeEventListener(RECORDS_CHANGED, run);
    };
  }, [JSON.stringify(search)]);

  const showMore = (): void => {
    // An interrupted page is read again from its start.
    const records = results.records.slice(0, results.next.recordCount);
    void read({ ...results, state: "running", records, progress: undefined, error: undefined });
  };
  const stop = (): void => {
    abortController.current.abort();
    setResults((before) => ({ ...before, state: "stopped" }));
  };
  return { ...results, run, showMore, stop };
}

function withEvent(
  before: SearchResults,
  { records: found = [], progress, warning, isIncomplete, rest, error }: SearchEvent,
  { isLive }: { isLive: boolean },
): SearchResults {
  const records = isLive
    ? [...found, ...before.records].slice(0, LIVE_RECORDS_MAX)
    : [...before.records, ...found];

  return {
    state: error === undefined ? (rest === undefined ? "running" : "done") : "failed",
    records,
    progress: progress ?? before.progress,
    warnings: [...new Set(before.warnings.concat(warning ?? []))].slice(0, WARNINGS_MAX),
    isIncomplete: isIncomplete ?? before.isIncomplete,
    next: rest === undefined ? before.next : { rest, recordCount: records.length },
    error,
  };
}
