import { nextStepText, reasonText } from "@naru/monitor/words";
import type { VNode } from "preact";
import type { GroupRow } from "../../src/api.ts";
import { formatCount, lagMessages, t, formatTime, type Text } from "../language/language.ts";
import { AlertExplanation, AlertLabel } from "../parts/alert.tsx";
import { CauseLabel } from "../parts/cause.tsx";
import { matchesSearch, SearchBox } from "../parts/forms.tsx";
import { HealthBadge, lagColumns, Sparkline } from "../parts/health.tsx";
import { Heading, QueryResult } from "../parts/layout.tsx";
import { Table, type Column } from "../parts/table.tsx";
import { link, queryParam } from "../route.ts";
import { useQuery } from "../server.ts";

export function Groups(): VNode {
  const query = useQuery("groups", {});
  return (
    <>
      <Heading title={t("Groups")}>
        <SearchBox label="Find a group" />
      </Heading>
      <QueryResult query={query}>
        {(rows) => (
          <div class="card">
            <GroupTable rows={rows.filter(({ groupId }) => matchesSearch(groupId))} />
          </div>
        )}
      </QueryResult>
    </>
  );
}

export function GroupLink({ groupId }: { groupId: string }): VNode {
  return (
    <a class="name" href={link("groups", groupId)} title={groupId}>
      {groupId}
    </a>
  );
}

function ShareTag({ isShareGroup = false }: GroupRow): VNode | null {
  return isShareGroup ? <span class="tag">{t("Share group")}</span> : null;
}

const [healthColumn, lagColumn, waitingColumn] = lagColumns<GroupRow>();
const columns: Column<GroupRow>[] = [
  {
    title: "Group",
    variant: "group",
    cell: (group) => (
      <>
        <GroupLink {...group} /> <ShareTag {...group} />
      </>
    ),
  },
  healthColumn!,
  { title: "Alert", variant: "alert", cell: AlertLabel },
  { title: "Cause", variant: "cause minor", cell: CauseLabel },
  lagColumn!,
  waitingColumn!,
  { title: "Trend", variant: "minor", cell: Sparkline },
];

/** Shows one line for each group. A row expands to show the evidence and the next steps. */
export function GroupTable({
  rows,
  label = "Groups",
}: {
  rows: readonly GroupRow[];
  label?: Text;
}): VNode {
  const empty = queryParam("search") === "" ? "No consumer groups yet." : "No matches.";
  return (
    <Table
      label={label}
      columns={columns}
      rows={rows}
      keyOf={({ groupId }) => groupId}
      empty={empty}
      details={GroupDetails}
    />
  );
}

function GroupDetails(group: GroupRow): VNode {
  const { health, memberCount, recordsPerSecond, sinceMs } = group;

  return (
    <>
      <Diagnosis {...group} firstLossInMs={health === "losing" ? group.firstLossInMs : null} />
      <div class="tools">
        <small>
          {t("Members")}: {memberCount}
        </small>
        <small>
          {t("In/s")}: {formatCount(recordsPerSecond?.in)}
        </small>
        <small>
          {t("Out/s")}: {formatCount(recordsPerSecond?.out)}
        </small>
        <small>{t("seen since {0}", formatTime(sinceMs))}</small>
      </div>
    </>
  );
}

function Diagnosis(group: GroupRow): VNode {
  const firstStep = nextStepText(group, lagMessages);
  return (
    <>
      <p>{reasonText(group, lagMessages)}</p>
      {firstStep !== undefined && <p class="first-step">{firstStep}</p>}
      <AlertExplanation {...group} />
    </>
  );
}

/** Shows a group's health, when that state began, its cause, and the suggested next step. */
export function GroupHealth({ group }: { group: GroupRow }): VNode {
  const { health } = group;
  return (
    <div class="verdict">
      <div>
        <div class="tools">
          <HealthBadge health={health} />
          <ShareTag {...group} />
          <small>{t("seen since {0}", formatTime(group.sinceMs))}</small>
        </div>
        <Diagnosis {...group} />
      </div>
    </div>
  );
}
