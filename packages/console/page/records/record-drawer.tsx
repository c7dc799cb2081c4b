import type { VNode } from "preact";
import type { Formats, RecordDetail, RecordLocation, ShownRecord } from "../../src/api.ts";
import { formatCount, formatExactTime, t } from "../language/language.ts";
import { Action, Dialog, Form } from "../parts/forms.tsx";
import { QueryResult } from "../parts/layout.tsx";
import { setQueryParams } from "../route.ts";
import { runMutation, useQuery } from "../server.ts";
import { DeadLetter } from "./dead-letter.tsx";
import { Payload } from "./payload.tsx";
import { Destination, isEditable, ProduceForm, showProduced } from "./produce-form.tsx";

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
            {record.deadLetter && <DeadLetter location={params} origin={record.deadLetter} />}
            <Payload title="Key" payload={record.key} />
            <Payload title="Value" payload={record.value} />
            {record.headerCount > 0 && <Headers {...record} />}
            <div class="tools">
              {record.deadLetter === null && <ProduceAgain {...params} />}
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

function ProduceAgain(location: RecordLocation): VNode {
  return (
    <Action title="Produce again">
      {() => (
        <Form
          action="Produce"
          onSubmit={() => runMutation("produceAgain", location).then(showProduced)}
        >
          <Destination topic={location.topic} />
          <p>
            {t(
              "Produces an identical record to the same partition. Every consumer group will receive it again.",
            )}
          </p>
        </Form>
      )}
    </Action>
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
