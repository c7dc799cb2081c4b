import type { VNode } from "preact";
import type { Formats, RecordDetail, RecordLocation, ShownRecord } from "../../src/api.ts";
import { formatCount, formatExactTime, t } from "../language/language.ts";
import { Action, Dialog, Form } from "../parts/forms.tsx";
import { CommandLine, QueryResult } from "../parts/layout.tsx";
import { setQueryParams, link } from "../route.ts";
import { runMutation, useQuery } from "../server.ts";
import { Payload } from "./payload.tsx";
import { isEditable, ProduceForm, showProduced } from "./produce-form.tsx";

export function TransactionBadge({ transaction }: ShownRecord): VNode | null {
  return (
    transaction && (
      <span class="badge warn">{t(transaction === "aborted" ? "Aborted" : "Not stable yet")}</span>
    )
  );
}

export function RecordDrawer(params: RecordLocation & Formats): VNode {
  const query = useQuery("record", params, { once: true });

  return (
    <Dialog
      title={t("Partition {0}, offset {1}", params.partition, params.offset)}
      variant="drawer"
      onClose={() => setQueryParams({ record: "" })}
    >
      <QueryResult query={query}>
        {(record) => (
          <>
            <p class="tools hint">
              {params.topic} · {formatExactTime(record.timestampMs)}
              <TransactionBadge {...record} />
            </p>
            {record.deadLetter && <DeadLetter {...record.deadLetter} />}
            <Payload title="Key" payload={record.key} />
            <Payload title="Value" payload={record.value} />
            {record.headerCount > 0 && <Headers {...record} />}
            <div class="tools">
              <Action title="Produce again">
                {() => (
                  <Form
                    action="Produce"
                    onSubmit={() => runMutation("produceAgain", params).then(showProduced)}
                  >
                    <p>
                      {t(
                        "Produces an identical record to the same partition. Every consumer group will receive it again.",
                      )}
                    </p>
                  </Form>
                )}
              </Action>
              {isEditable(record) && (
                <Action title="Edit and produce">
                  {(close) => <ProduceForm topic={params.topic} original={record} onDone={close} />}
                </Action>
              )}
            </div>
          </>
        )}
      </QueryResult>
    </Dialog>
  );
}

function Headers({ headers, headerCount }: RecordDetail): VNode {
  return (
    <section class="payload">
      <h3>{t("Headers")}</h3>
      {headers.length < headerCount && (
        <p class="note warn">
          {t("{0} of {1}", formatCount(headers.length), formatCount(headerCount))}
        </p>
      )}
      <dl class="facts code">
        {headers.map(({ name, value }) => (
          <>
            <dt>{name}</dt>
            <dd>
              {value?.text ?? <i>null</i>}
              {value?.isCut === true && "…"}
            </dd>
          </>
        ))}
      </dl>
    </section>
  );
}

function DeadLetter({
  topic,
  partition,
  offset,
  groupId,
  error,
  redrive,
}: NonNullable<RecordDetail["deadLetter"]>): VNode {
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
      <small>{t("To retry this record:")}</small>
      <CommandLine line={redrive} />
    </section>
  );
}
