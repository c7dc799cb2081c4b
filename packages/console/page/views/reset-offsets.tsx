import type { GroupLag } from "@naru/monitor/words";
import type { VNode } from "preact";
import { useRef, useState } from "preact/hooks";
import type { PlannedOffset } from "../../src/api.ts";
import { formatCount, NONE, t, timeMsOf } from "../language/language.ts";
import {
  withAllOption,
  Field,
  Form,
  Select,
  selectOptions,
  type FieldGetter,
} from "../parts/forms.tsx";
import { Table, type Column } from "../parts/table.tsx";
import { runQuery, runMutation } from "../server.ts";

const targets = {
  earliest: "Earliest offset",
  latest: "Latest offset",
  time: "A time",
  offset: "An offset",
  shift: "Shift by",
} as const;

const columns: Column<PlannedOffset>[] = [
  { title: "Partition", variant: "main", cell: ({ topic, partition }) => `${topic}-${partition}` },
  { title: "Committed", variant: "number", cell: ({ committed }) => committed ?? NONE },
  { title: "New offset", variant: "number", cell: ({ offset }) => <strong>{offset}</strong> },
  {
    title: "New lag",
    variant: "number minor",
    cell: ({ offset, endOffset }) => formatCount(endOffset - offset),
  },
];

/** A two-step form that previews the new offsets and then commits exactly those offsets. */
export function ResetOffsets({ group, onDone }: { group: GroupLag; onDone: () => void }): VNode {
  const [to, setTo] = useState("earliest");
  const [plan, setPlan] = useState<PlannedOffset[]>();
  const preview = useRef<AbortController>(null);
  if (group.memberCount > 0)
    return (
      <p class="note warn">
        {t("Offsets can be reset only while the group is empty. Stop its consumers first.")}
      </p>
    );

  const discardPlan = (): void => {
    preview.current?.abort();
    setPlan(undefined);
  };

  const submit = async (field: FieldGetter): Promise<void> => {
    if (plan !== undefined) {
      const reset = runMutation("resetOffsets", { group: group.groupId, offsets: plan });
      return reset.then(onDone).finally(discardPlan);
    }

    const choice = {
      group: group.groupId,
      topic: field("topic"),
      partition: field("partition"),
      to,
      value: to === "time" ? timeMsOf(field("time")) : Number(field("value")),
    };
    const { signal } = (preview.current = new AbortController());
    try {
      const planned = await runQuery("resetPlan", choice, signal);
      if (!signal.aborted) setPlan(planned);
    } catch (error) {
      if (!signal.aborted) throw error;
    }
  };

  return (
    <Form
      action={plan === undefined ? "Preview" : "Commit these offsets"}
      isDangerous={plan !== undefined}
      onSubmit={submit}
    >
      <div class="pair" onInput={discardPlan}>
        <Select
          label="Topic"
          name="topic"
          choices={withAllOption(group.topics.map(({ topic }) => topic))}
        />
        <Field label="Partition">
          <input name="partition" type="number" min="0" placeholder={t("All")} />
        </Field>
        <Select label="Move to" name="to" choices={selectOptions(targets)} onChange={setTo} />
        {to === "time" && (
          <Field label="Time">
            <input name="time" type="datetime-local" step="1" required />
          </Field>
        )}
        {(to === "offset" || to === "shift") && (
          <Field label={to === "offset" ? "Offset" : "Number of records (negative to rewind)"}>
            <input name="value" type="number" required />
          </Field>
        )}
      </div>
      {plan && <Plan plan={plan} />}
    </Form>
  );
}

function Plan({ plan }: { plan: readonly PlannedOffset[] }): VNode {
  const isUpperBound = plan.some((each) => each.isUpperBound);
  const formatTotal = (field: "skippedCount" | "reprocessedCount"): string => {
    const total = plan.reduce((sum, each) => sum + each[field], 0);
    return isUpperBound && total > 0 ? t("at most {0}", formatCount(total)) : formatCount(total);
  };

  return (
    <>
      <div class="card">
        <Table
          label="Preview"
          columns={columns}
          rows={plan}
          keyOf={({ topic, partition }) => `${topic}-${partition}`}
          initialRowCount={12}
        />
      </div>
      <p class="note warn" role="status">
        {t(
          "Records to skip: {0}. Records to reprocess: {1}.",
          formatTotal("skippedCount"),
          formatTotal("reprocessedCount"),
        )}
      </p>
      {plan.some(({ committed, skippedCount }) => committed === null && skippedCount > 0) && (
        <p class="hint">
          {t(
            "In a partition without a commit, all records before the new offset count as skipped.",
          )}
        </p>
      )}
    </>
  );
}
