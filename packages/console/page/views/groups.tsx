import { nextStepText, reasonText } from "@naru/monitor/words";
import type { VNode } from "preact";
import type { GroupRow } from "../../src/api.ts";
import { lagMessages, t, time } from "../language/language.ts";
import { isSearched, SearchBox } from "../parts/forms.tsx";
import { HealthBadge, lagColumns, Sparkline } from "../parts/health.tsx";
import { Heading, Loaded } from "../parts/layout.tsx";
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
      <Loaded query={query}>
        {(rows) => (
          <div class="card">
            <GroupTable rows={rows.filter(({ groupId }) => isSearched(groupId))} hasReasons />
          </div>
        )}
      </Loaded>
    </>
  );
}

export function GroupLink({ groupId }: { groupId: string }): VNode {
  return (
    <a class="name" href={link("groups", groupId)}>
      {groupId}
    </a>
  );
}

function ShareTag({ isShareGroup = false }: GroupRow): VNode | null {
  return isShareGroup ? <span class="tag">{t("Share group")}</span> : null;
}

export function GroupTable({
  rows,
  hasReasons = false,
}: {
  rows: readonly GroupRow[];
  hasReasons?: boolean;
}): VNode {
  const columns: Column<GroupRow>[] = [
    {
      title: "Group",
      look: "main",
      cell: (group) => (
        <>
          <GroupLink {...group} /> <ShareTag {...group} />
          {hasReasons && group.cause.kind !== "keepsUp" && (
            <small class="minor">{reasonText(group, lagMessages)}</small>
          )}
        </>
      ),
    },
    ...lagColumns<GroupRow>(),
    {
      title: "Members",
      look: "number minor",
      sort: "memberCount",
      cell: ({ memberCount }) => memberCount,
    },
    {
      title: "Trend",
      look: "minor",
      cell: (group) => <Sparkline {...group} />,
    },
  ];
  const empty = queryParam("search") === "" ? "No consumer groups yet." : "No matches.";
  return (
    <Table
      label="Groups"
      columns={columns}
      rows={rows}
      keyOf={({ groupId }) => groupId}
      empty={empty}
    />
  );
}

/** Shows a group's health, when that state began, its cause, and the suggested next step. */
export function GroupHealth({ group }: { group: GroupRow }): VNode {
  const { health } = group;
  const firstStep = nextStepText(group, lagMessages);
  return (
    <div class="verdict">
      <div>
        <div class="tools">
          <HealthBadge health={health} />
          <ShareTag {...group} />
          <small>{t("seen since {0}", time(group.sinceMs))}</small>
        </div>
        <p>{reasonText(group, lagMessages)}</p>
        {firstStep !== undefined && <p class="first-step">{firstStep}</p>}
      </div>
    </div>
  );
}
