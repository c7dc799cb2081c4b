import type { GroupLag } from "@naru/monitor/words";
import type { VNode } from "preact";
import { useState } from "preact/hooks";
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
  if (group.memberCount > 0)
    return (
      <p class="note warn">
        {t("Offsets can be reset only while the group is empty. Stop its consumers first.")}
      </p>
    );

  const submit = async (field: FieldGetter): Promise<void> => {
    if (plan !== undefined)
      return runMutation("resetOffsets", { group: group.groupId, offsets: plan }).then(onDone);
    const value = to === "time" ? timeMsOf(field("time")) : Number(field("value"));
    setPlan(
      await runQuery("resetPlan", {
        group: group.groupId,
        topic: field("topic"),
        partition: field("partition"),
        to,
        value,
      }),
    );
  };

  return (
    <Form
      action={plan === undefined ? "Preview" : "Commit these offsets"}
      isDangerous={plan !== undefined}
      onSubmit={submit}
    >
      <div class="pair" onInput={() => setPlan(undefined)}>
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
  const formatMovedCount = (sign: number): string =>
    formatCount(
      plan.reduce(
        (sum, { offset, committed }) => sum + Math.max(0, sign * (offset - (committed ?? offset))),
        0,
      ),
    );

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
          formatMovedCount(1),
          formatMovedCount(-1),
        )}
      </p>
    </>
  );
}
