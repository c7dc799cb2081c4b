import type { VNode } from "preact";
import { useState } from "preact/hooks";
import type { RecordDetail, RecordLocation, RedrivePlan } from "../../src/api.ts";
import { t } from "../language/language.ts";
import { Action, Form } from "../parts/forms.tsx";
import { CommandLine, QueryResult } from "../parts/layout.tsx";
import { link } from "../route.ts";
import { runMutation, useQuery } from "../server.ts";
import { Destination } from "./produce-form.tsx";

interface Props {
  readonly location: RecordLocation;
  readonly origin: NonNullable<RecordDetail["deadLetter"]>;
}

/** Shows a dead letter's origin and error, and offers to redrive it. */
export function DeadLetter({ location, origin }: Props): VNode {
  const { topic, partition, offset, groupId, error } = origin;
  const record = partition === undefined || offset === undefined ? "" : `${partition}:${offset}`;

  return (
    <section class="payload dead-letter">
      <h3>{t("Dead letter")}</h3>
      <dl class="facts">
        <dt>{t("Origin")}</dt>
        <dd>
          <a href={link("topics", topic, { record })}>
            {topic} {record}
          </a>
        </dd>
        {groupId !== undefined && (
          <>
            <dt>{t("Group")}</dt>
            <dd>
              <a href={link("groups", groupId)}>{groupId}</a>
            </dd>
          </>
        )}
        <dt>{t("Failed with")}</dt>
        <dd>{error ?? t("Unknown")}</dd>
      </dl>
      <Redrive {...location} />
    </section>
  );
}

function Redrive({ topic, partition, offset }: RecordLocation): VNode {
  const query = useQuery("redrivePlan", { topic, partition, offset }, { once: true });
  const [sentTo, setSentTo] = useState<string>();
  if (sentTo !== undefined)
    return <p role="status">{t("Sent to {0} and marked as handled.", sentTo)}</p>;

  const send = async ({ to }: RedrivePlan): Promise<void> => {
    await runMutation("redrive", { topic, partition, offset, to });
    setSentTo(to);
  };

  return (
    <QueryResult query={query}>
      {(plan) =>
        plan === null ? (
          <p>{t("Not pending. This record was redriven or discarded, or is not committed.")}</p>
        ) : (
          <>
            <div class="tools">
              <Action title="Redrive" variant="primary">
                {() => <RedriveForm plan={plan} onSubmit={() => send(plan)} />}
              </Action>
            </div>
            <small>{t("To redrive it from the command line:")}</small>
            <CommandLine line={plan.command} />
            {plan.needsCredentials && (
              <small>{t("Add --command-config with the file that has your credentials.")}</small>
            )}
          </>
        )
      }
    </QueryResult>
  );
}

function RedriveForm(props: { plan: RedrivePlan; onSubmit: () => Promise<void> }): VNode {
  const { to, isRetryTopic, readers } = props.plan;

  return (
    <Form action="Redrive" onSubmit={props.onSubmit}>
      <Destination topic={to} />
      <p>
        {t(
          isRetryTopic
            ? "Sends the record to the first retry topic of its group, and marks this dead letter as handled."
            : "Sends the record to its source topic, where every consumer group receives it, and marks this dead letter as handled.",
        )}
      </p>
      {readers.length > 0 && (
        <p class="note warn">
          {t(
            "These groups consume this topic, and may have processed the record: {0}",
            readers.join(", "),
          )}
        </p>
      )}
      <p class="note warn">
        {t("It arrives after newer records of the same key, and can overwrite their results.")}
      </p>
    </Form>
  );
}
