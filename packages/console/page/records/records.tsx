import type { VNode } from "preact";
import { startPositions, formats, type DisplayValue, type ShownRecord } from "../../src/api.ts";
import { formatCount, t, formatTime } from "../language/language.ts";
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
    at: Number(queryParam("at")),
    mode: choiceParam("mode", ["text", "cel"] as const),
    filter: queryParam("filter"),
  };

  const searchHandle = useSearch(search);
  const { records, state, rest } = searchHandle;
  const [partition = 0, offset] = queryParam("record").split(":").map(Number);
  const waitingText = search.from === "live" ? "Waiting for new records…" : "Loading…";

  return (
    <div class="card">
      <SearchForm search={search} partitions={partitions} onResubmit={searchHandle.run} />
      <Progress {...searchHandle} isLive={search.from === "live"} />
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
        empty={state === "running" ? waitingText : "No records were found."}
      />
      {rest.length > 0 && (
        <div class="card-foot">
          <button onClick={() => searchHandle.run(rest)}>{t("Show more")}</button>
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

function Progress({
  state,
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
          : t(state === "done" ? "Shown: {0}" : "Stopped. Shown: {0}", formatCount(records.length))}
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
