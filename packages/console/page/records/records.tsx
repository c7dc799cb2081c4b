import type { VNode } from "preact";
import { startPositions, formats, type DisplayValue, type ShownRecord } from "../../src/api.ts";
import { formatCount, t, formatTime, type Text } from "../language/language.ts";
import { ErrorMessage } from "../parts/layout.tsx";
import { Table, type Column } from "../parts/table.tsx";
import { choiceParam, linkWith, queryParam } from "../route.ts";
import { RecordDrawer, TransactionBadge } from "./record-drawer.tsx";
import { SearchForm } from "./search-form.tsx";
import { useSearch, type SearchHandle } from "./use-search.ts";

const recordId = ({ partition, offset }: ShownRecord): string => `${partition}:${offset}`;

const columns: Column<ShownRecord>[] = [
  {
    title: "Time",
    variant: "minor",
    cell: ({ timestampMs }) => <span class="hint">{formatTime(timestampMs)}</span>,
  },
  { title: "Partition", variant: "number minor", cell: ({ partition }) => partition },
  {
    title: "Offset",
    variant: "number",
    cell: (record) => (
      <a
        class="whole-row"
        href={linkWith({ record: recordId(record) })}
        aria-label={t("Partition {0}, offset {1}", record.partition, record.offset)}
      >
        {record.offset}
      </a>
    ),
  },
  { title: "Key", variant: "key", cell: ({ key }) => <PayloadPreview payload={key} /> },
  {
    title: "Value",
    variant: "value",
    cell: (record) => (
      <>
        <TransactionBadge {...record} /> <PayloadPreview payload={record.value} />
      </>
    ),
  },
];

function PayloadPreview({ payload }: { payload: DisplayValue | null }): VNode {
  if (payload === null) return <i class="hint">null</i>;
  return (
    <>
      {payload.format !== "text" && payload.format !== "json" && (
        <span class="tag">{payload.format}</span>
      )}{" "}
      <code>{payload.text}</code>
    </>
  );
}

export function Records({
  topic,
  partitions,
}: {
  topic: string;
  partitions: readonly number[];
}): VNode {
  const payloadFormats = {
    keyFormat: choiceParam("keyFormat", formats),
    valueFormat: choiceParam("valueFormat", formats),
  };
  const search = {
    topic,
    ...payloadFormats,
    partition: queryParam("partition"),
    from: choiceParam("from", startPositions),
    at: Math.max(0, Number(queryParam("at")) || 0),
    mode: choiceParam("mode", ["text", "cel"] as const),
    filter: queryParam("filter"),
  };

  const searchHandle = useSearch(search);
  const { records, state, next } = searchHandle;
  const [partition = 0, offset] = queryParam("record").split(":").map(Number);
  const isLive = search.from === "live";

  return (
    <div class="card">
      <SearchForm search={search} partitions={partitions} onResubmit={searchHandle.run} />
      <Progress {...searchHandle} isLive={isLive} />
      <ErrorMessage error={searchHandle.error} />
      {searchHandle.warnings.map((warning) => (
        <p class="note warn">{warning}</p>
      ))}
      <Table
        label="Records"
        columns={columns}
        rows={records}
        keyOf={recordId}
        initialRowCount={Infinity}
        empty={emptyText(searchHandle, { isLive })}
      />
      {state !== "running" && next.rest.length > 0 && (
        <div class="card-foot">
          <button onClick={searchHandle.showMore}>{t("Show more")}</button>
        </div>
      )}
      {offset !== undefined && (
        <RecordDrawer
          key={queryParam("record")}
          {...{ topic, partition, offset }}
          {...payloadFormats}
        />
      )}
    </div>
  );
}

function emptyText({ state, isIncomplete }: SearchHandle, { isLive }: { isLive: boolean }): Text {
  if (state === "running") return isLive ? "Waiting for new records…" : "Loading…";
  return state === "done" && !isIncomplete
    ? "No records were found."
    : "The search is incomplete, so matching records may exist.";
}

const endTexts = {
  done: "Shown: {0}",
  incomplete: "Incomplete. Shown: {0}",
  stopped: "Stopped. Shown: {0}",
  failed: "Failed. Shown: {0}",
} as const;

function Progress({
  state,
  isIncomplete,
  records,
  progress,
  stop,
  isLive,
}: SearchHandle & { isLive: boolean }): VNode {
  const isRunning = state === "running";

  return (
    <div class="progress">
      <span role="status" class={isRunning ? "pulse" : ""}>
        {isRunning
          ? t(isLive && progress ? "Listening" : "Searching")
          : t(
              endTexts[state === "done" && isIncomplete ? "incomplete" : state],
              formatCount(records.length),
            )}
      </span>
      {progress && (
        <span>{t("{0} of {1} read", formatCount(progress.done), formatCount(progress.total))}</span>
      )}
      {isRunning && !isLive && progress && (
        <progress aria-label={t("Searching")} value={progress.done} max={progress.total} />
      )}
      {isRunning && (
        <button class="plain" onClick={stop}>
          {t("Stop")}
        </button>
      )}
    </div>
  );
}
