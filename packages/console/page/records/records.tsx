import type { VNode } from "preact";
import { beginnings, formats, type DisplayValue, type ShownRecord } from "../../src/api.ts";
import { count, t, time } from "../language/language.ts";
import { Failure } from "../parts/layout.tsx";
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
    cell: ({ timestampMs }) => <span class="hint">{time(timestampMs)}</span>,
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
  { title: "Key", variant: "key", cell: ({ key }) => <Line shown={key} /> },
  {
    title: "Value",
    variant: "value",
    cell: (record) => (
      <>
        <TransactionBadge {...record} /> <Line shown={record.value} />
      </>
    ),
  },
];

function Line({ shown }: { shown: DisplayValue | null }): VNode {
  if (shown === null) return <i class="hint">null</i>;
  return (
    <>
      {shown.format !== "text" && shown.format !== "json" && (
        <span class="tag">{shown.format}</span>
      )}{" "}
      <code>{shown.text}</code>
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
  const read = {
    keyFormat: choiceParam("keyFormat", formats),
    valueFormat: choiceParam("valueFormat", formats),
  };
  const search = {
    topic,
    ...read,
    partition: queryParam("partition"),
    from: choiceParam("from", beginnings),
    at: Number(queryParam("at")),
    mode: choiceParam("mode", ["text", "cel"] as const),
    filter: queryParam("filter"),
  };

  const searching = useSearch(search);
  const { records, state, rest } = searching;
  const [partition = 0, offset] = queryParam("record").split(":").map(Number);
  const waitingText = search.from === "live" ? "Waiting for new records…" : "Loading…";

  return (
    <div class="card">
      <SearchForm search={search} partitions={partitions} onSame={searching.run} />
      <Progress {...searching} isLive={search.from === "live"} />
      <Failure error={searching.error} />
      {searching.warnings.map((warning) => (
        <p class="note warn">{warning}</p>
      ))}
      <Table
        label="Records"
        columns={columns}
        rows={records}
        keyOf={recordId}
        rowsAtFirst={Infinity}
        empty={state === "running" ? waitingText : "No records were found."}
      />
      {rest.length > 0 && (
        <div class="card-foot">
          <button onClick={() => searching.run(rest)}>{t("Show more")}</button>
        </div>
      )}
      {offset !== undefined && (
        <RecordDrawer key={queryParam("record")} {...{ topic, partition, offset }} {...read} />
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
          : t(state === "done" ? "Shown: {0}" : "Stopped. Shown: {0}", count(records.length))}
      </span>
      {progress && <span>{t("{0} of {1} read", count(progress.done), count(progress.total))}</span>}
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
