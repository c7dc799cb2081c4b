import type { VNode } from "preact";
import type { TopicRow } from "../../src/api.ts";
import { formatCount, t } from "../language/language.ts";
import { Action, DeletionForm, Field, Form, pairsOf, type FieldGetter } from "../parts/forms.tsx";
import { RECORDS_CHANGED } from "../records/use-search.ts";
import { link } from "../route.ts";
import { runMutation } from "../server.ts";

async function create(field: FieldGetter): Promise<void> {
  const topic = field("topic").trim();
  await runMutation("createTopic", {
    topic,
    partitions: field("partitions"),
    replicas: field("replicas"),
    configs: pairsOf(field("configs")),
  });
  location.hash = link("topics", topic);
}

export function CreateTopic(): VNode {
  return (
    <Action title="Create a topic" variant="primary">
      {() => (
        <Form action="Create" onSubmit={create}>
          <Field label="Name">
            <input name="topic" autocomplete="off" required />
          </Field>
          <div class="pair">
            <Field label="Partitions">
              <input name="partitions" type="number" min="1" placeholder={t("Default")} />
            </Field>
            <Field label="Replicas">
              <input name="replicas" type="number" min="1" placeholder={t("Default")} />
            </Field>
          </div>
          <Field label="Configuration (one name=value per line)">
            <textarea name="configs" rows={3} placeholder="retention.ms=86400000" />
          </Field>
        </Form>
      )}
    </Action>
  );
}

export function AddPartitions({ name, partitions }: TopicRow): VNode {
  return (
    <Action title="Add partitions">
      {(close) => (
        <Form
          action="Add"
          onSubmit={(field) =>
            runMutation("addPartitions", { topic: name, partitions: field("partitions") }).then(
              close,
            )
          }
        >
          <Field label="Total partitions">
            <input
              name="partitions"
              type="number"
              min={partitions + 1}
              defaultValue={String(partitions + 1)}
              required
            />
          </Field>
          <p class="note warn">
            {t(
              "Existing keys may map to different partitions afterwards. Partitions cannot be removed.",
            )}
          </p>
        </Form>
      )}
    </Action>
  );
}

export function EmptyTopic({ name, records, readers }: TopicRow): VNode {
  const empty = async (typed: string): Promise<void> => {
    await runMutation("emptyTopic", { topic: name, typed });
    document.dispatchEvent(new Event(RECORDS_CHANGED));
  };

  return (
    <Action title="Empty the topic">
      {(close) => (
        <DeletionForm
          name={name}
          label="Type the topic's name"
          warning={t(
            "All records of {0} will be permanently deleted. Records: {1}. Consumer groups: {2}.",
            name,
            formatCount(records),
            readers,
          )}
          onConfirm={(typed) => empty(typed).then(close)}
        />
      )}
    </Action>
  );
}

export function DeleteTopic({ name, records, readers }: TopicRow): VNode {
  const remove = async (typed: string): Promise<void> => {
    await runMutation("deleteTopic", { topic: name, typed });
    location.hash = link("topics");
  };

  return (
    <Action title="Delete the topic">
      {() => (
        <DeletionForm
          name={name}
          label="Type the topic's name"
          warning={t(
            "{0} will be permanently deleted. Records: {1}. Consumer groups: {2}.",
            name,
            formatCount(records),
            readers,
          )}
          onConfirm={remove}
        />
      )}
    </Action>
  );
}
