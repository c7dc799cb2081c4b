import type { VNode } from "preact";
import { serverFlag, type Overview as Facts } from "../../src/api.ts";
import { count, t } from "../language/language.ts";
import { Icon } from "../parts/icon.tsx";
import { Card, CommandLine, Figures, Heading, Loaded } from "../parts/layout.tsx";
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
      <Loaded query={query}>
        {(facts) =>
          facts.brokers > 0 &&
          (facts.topics === 0 ? <FirstSteps {...facts} /> : <Cluster {...facts} />)
        }
      </Loaded>
    </>
  );
}

function Cluster(facts: Facts): VNode {
  const unhealthy = facts.troubledGroups;
  const hiddenCount = facts.troubledGroupCount - unhealthy.length;
  const others = facts.worstGroups.filter(
    ({ groupId }) => !unhealthy.some((each) => each.groupId === groupId),
  );
  const columns = topicColumns.filter(({ sort }) => sort !== "bytes");

  return (
    <>
      {unhealthy.length + facts.ailingTopics.length === 0 ? (
        <p class="note good all-well">
          <Icon name="check" />
          {t("All consumer groups are healthy, and all replicas are in sync.")}
        </p>
      ) : (
        <Card
          title="Needs attention"
          tools={
            hiddenCount > 0 && <a href={link("groups")}>{t("{0} more", count(hiddenCount))}</a>
          }
        >
          {unhealthy.length > 0 && <GroupTable label="Needs attention" rows={unhealthy} />}
          {facts.ailingTopics.map((topic) => (
            <div class="verdict">
              <p>
                <TopicName {...topic} />
              </p>
            </div>
          ))}
        </Card>
      )}
      <Figures
        figures={[
          ["Records in/s", count(facts.inPerSecond)],
          ["Unread records", count(facts.unread)],
          ["Topics", count(facts.topics)],
          ["Partitions", count(facts.partitions)],
          ["Groups", count(facts.groups)],
          ["Brokers", facts.brokers],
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
          rows={facts.busiestTopics}
          keyOf={({ name }) => name}
        />
      </Card>
    </>
  );
}

function FirstSteps({ bootstrapServers }: Facts): VNode {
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
