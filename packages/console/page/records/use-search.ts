import { useLayoutEffect, useRef, useState } from "preact/hooks";
import type { OffsetRange, Search, SearchEvent, ShownRecord } from "../../src/api.ts";
import { searchEvents } from "../server.ts";

const LIVE_RECORDS_MAX = 200;
const WARNINGS_MAX = 5;
/** An event on `document` that reruns the current search. */
export const RECORDS_CHANGED = "naru-records-changed";

export interface SearchResults {
  readonly state: "running" | "stopped" | "done";
  readonly records: readonly ShownRecord[];
  readonly progress: SearchEvent["progress"];
  readonly warnings: readonly string[];
  readonly rest: readonly OffsetRange[];
  readonly error: string | undefined;
}

export interface SearchHandle extends SearchResults {
  /** Runs the search from the start, or loads the next page if `rest` is given. */
  readonly run: (rest?: readonly OffsetRange[]) => void;
  readonly stop: () => void;
}

const INITIAL_RESULTS: SearchResults = {
  state: "running",
  records: [],
  progress: undefined,
  warnings: [],
  rest: [],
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

  const read = async (rest: readonly OffsetRange[]): Promise<void> => {
    abortController.current.abort();
    const { signal } = (abortController.current = new AbortController());
    const onEvent = (event: SearchEvent): void =>
      setResults((before) => (signal.aborted ? before : withEvent(before, event, { isLive })));

    setResults(({ records }) => ({
      ...INITIAL_RESULTS,
      records: rest.length === 0 ? [] : records,
    }));
    try {
      for await (const event of searchEvents({ ...search, rest }, signal)) onEvent(event);
    } catch (error) {
      onEvent({ error: (error as Error).message });
    }
  };

  const run: SearchHandle["run"] = (rest = []) => void read(rest);
  useLayoutEffect(() => {
    const rerun = (): void => run();
    run();
    if (!isLive) document.addEventListener(RECORDS_CHANGED, rerun);
    return () => {
      abortController.current.abort();
      document.removeEventListener(RECORDS_CHANGED, rerun);
    };
  }, [JSON.stringify(search)]);

  const stop = (): void => {
    abortController.current.abort();
    setResults((before) => ({ ...before, state: "stopped" }));
  };
  return { ...results, run, stop };
}

function withEvent(
  before: SearchResults,
  { records = [], progress, warning, rest, error }: SearchEvent,
  { isLive }: { isLive: boolean },
): SearchResults {
  return {
    state: error === undefined ? (rest === undefined ? "running" : "done") : "stopped",
    records: isLive
      ? [...records, ...before.records].slice(0, LIVE_RECORDS_MAX)
      : [...before.records, ...records],
    progress: progress ?? before.progress,
    warnings: [...new Set(before.warnings.concat(warning ?? []))].slice(0, WARNINGS_MAX),
    rest: rest ?? [],
    error,
  };
}
