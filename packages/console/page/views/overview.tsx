import type { VNode } from "preact";
import { serverFlag, type Overview as Facts } from "../../src/api.ts";
import { formatCount, t } from "../language/language.ts";
import { Icon } from "../parts/icon.tsx";
import { Card, CommandLine, StatList, Heading, QueryResult } from "../parts/layout.tsx";
import { Table } from "../parts/table.tsx";
import { link } from "../route.ts";
import { useQuery } from "../server.ts";
import { GroupTable } from "./groups.tsx";
import { CreateTopic } from "./topic-actions.tsx";
import { topicColumns, TopicName } from "./topics.tsx";

export function Overview(): VNode {
  const query = useQuery("overview", {});
  return (
    <>
      <Heading title={t("Overview")} />
      <QueryResult query={query}>
        {(overview) =>
          overview.brokers > 0 &&
          (overview.topics === 0 ? <GettingStarted {...overview} /> : <Cluster {...overview} />)
        }
      </QueryResult>
    </>
  );
}

function Cluster(overview: Facts): VNode {
  const unhealthy = overview.troubledGroups;
  const hiddenCount = overview.troubledGroupCount - unhealthy.length;
  const others = overview.worstGroups.filter(
    ({ groupId }) => !unhealthy.some((each) => each.groupId === groupId),
  );
  const columns = topicColumns.filter(({ sort }) => sort !== "bytes");

  return (
    <>
      {unhealthy.length + overview.ailingTopics.length === 0 ? (
        <p class="note good all-well">
          <Icon name="check" />
          {t("All consumer groups are healthy, and all replicas are in sync.")}
        </p>
      ) : (
        <Card
          title="Needs attention"
          tools={
            hiddenCount > 0 && (
              <a href={link("groups")}>{t("{0} more", formatCount(hiddenCount))}</a>
            )
          }
        >
          {unhealthy.length > 0 && <GroupTable label="Needs attention" rows={unhealthy} />}
          {overview.ailingTopics.map((topic) => (
            <div class="verdict">
              <p>
                <TopicName {...topic} />
              </p>
            </div>
          ))}
        </Card>
      )}
      <StatList
        figures={[
          ["Records in/s", formatCount(overview.inPerSecond)],
          ["Unread records", formatCount(overview.unread)],
          ["Topics", formatCount(overview.topics)],
          ["Partitions", formatCount(overview.partitions)],
          ["Groups", formatCount(overview.groups)],
          ["Brokers", overview.brokers],
        ]}
      />
      {(others.length > 0 || unhealthy.length === 0) && (
        <Card title="Groups" tools={<a href={link("groups")}>{t("All groups")}</a>}>
          <GroupTable rows={others} />
        </Card>
      )}
      <Card title="Busiest topics" tools={<a href={link("topics")}>{t("All topics")}</a>}>
        <Table
          label="Busiest topics"
          columns={columns}
          rows={overview.busiestTopics}
          keyOf={({ name }) => name}
        />
      </Card>
    </>
  );
}

function GettingStarted({ bootstrapServers }: Facts): VNode {
  const serverArg = serverFlag(bootstrapServers);
  const steps = [
    ["Create a topic", "naru topic create greetings --partitions 3"],
    ["Write a record", "echo hello | naru produce greetings"],
    [
      "Consume it in a group to see the group's lag here",
      "naru consume greetings --group first --from-beginning",
    ],
  ] as const;

  return (
    <Card title="Getting started" tools={<CreateTopic />}>
      <div class="padded">
        <p>
          {t(
            "The cluster is running and has no topics yet. Connect any Kafka client to {0}.",
            bootstrapServers,
          )}
        </p>
        <ol class="steps">
          {steps.map(([title, line]) => (
            <li>
              <strong>{t(title)}</strong>
              <CommandLine line={line + serverArg} />
            </li>
          ))}
        </ol>
      </div>
    </Card>
  );
}
