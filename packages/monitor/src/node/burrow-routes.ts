import { hostname } from "node:os";
import { Hono, type Context } from "hono";
import { consumerDetail, consumerStatus } from "../burrow/burrow-consumer.ts";
import type { LagView, Sight } from "../lag-view.ts";
import type { Monitor } from "../monitor.ts";

/** The context variables of an authenticated request. */
export interface Admitted {
  Variables: { sight: Sight | undefined };
}

/** Returns Burrow's response for an unknown path. */
export function unknownPath(c: Context): Response {
  return c.text('{"error":true,"message":"invalid request type","result":{}}\n', 404);
}

type FieldsOf = (view: LagView, name: string, monitor: Monitor) => object | undefined;

const lookupRoutes: Readonly<Record<string, [what: string, missing: string, fieldsOf: FieldsOf]>> =
  {
    "/kafka/:cluster": ["cluster module detail", "cluster module", clusterModule],
    "/config/cluster/:cluster": ["cluster module detail", "cluster module", clusterModule],
    "/kafka/:cluster/topic": ["topic list", "cluster", topicNames],
    "/kafka/:cluster/topic/:name": ["topic offsets", "cluster or topic", topicOffsets],
    "/kafka/:cluster/topic/:name/consumers": ["consumers of topic", "cluster", consumers],
    "/kafka/:cluster/consumer": ["consumer list", "cluster", consumers],
    "/kafka/:cluster/consumer/:name": ["consumer detail", "cluster or consumer", detail],
  };

/** Creates the routes of Burrow's HTTP API under `/v3`, with Burrow's messages and quirks. */
export function burrowRoutes(
  monitor: Monitor,
  { readOnly }: { readonly readOnly: boolean },
): Hono<Admitted> {
  const { clusterName } = monitor.settings;
  const app = new Hono<Admitted>();
  const viewOf = (c: Context<Admitted>): LagView | undefined =>
    c.req.param("cluster") === clusterName ? monitor.view(c.get("sight")) : undefined;

  app.get("/kafka", (c) =>
    respond(c, { message: "cluster list returned", clusters: [clusterName] }),
  );

  for (const [path, [description, missing, fieldsOf]] of Object.entries(lookupRoutes)) {
    app.get(path, (c) => {
      const view = viewOf(c);
      const fields = view && fieldsOf(view, c.req.param("name") ?? "", monitor);
      if (fields === undefined)
        return respond(c, { error: true, message: `${missing} not found` }, 404);
      return respond(c, { message: `${description} returned`, ...fields });
    });
  }

  for (const kind of ["status", "lag"]) {
    app.get(`/kafka/:cluster/consumer/:group/${kind}`, (c) => {
      const { cluster, group } = c.req.param();
      const positions = viewOf(c)?.viewedGroup(group)?.positions;
      // Use the poll's start time. Later commits are not read yet, which must not count as STOP.
      const status = consumerStatus(positions, {
        nowMs: (monitor.status.updatedMs ?? 0) - monitor.status.lookMs,
        showsAll: kind === "lag",
      });
      return respond(
        c,
        { message: "consumer status returned", status: { cluster, group, ...status } },
        positions === undefined ? 404 : 200,
      );
    });
  }

  app.on(
    "DELETE",
    ["/kafka/:cluster/consumer/:group", "/kafka/:cluster/consumer/:group/topic/:topic"],
    (c) => {
      // Forgetting a group silences its alerts for all users, and no Kafka ACL covers that.
      if (readOnly || c.get("sight") !== undefined)
        return respond(c, { error: true, message: "changes are forbidden" }, 403);
      if (viewOf(c) !== undefined) monitor.forget(c.req.param("group"), c.req.param("topic"));
      return respond(c, { message: "consumer group removed" });
    },
  );

  return app;
}

function respond(c: Context, fields: object, status: 200 | 403 | 404 = 200): Response {
  return c.json(
    { error: false, ...fields, request: { url: c.req.path, host: hostname() } },
    status,
  );
}

function topicOffsets(view: LagView, name: string): object | undefined {
  const topic = view.topic(name);
  return topic && { offsets: topic.logs.map(({ ends }) => ends.recent.at(-1) ?? 0) };
}

/** Lists the groups that consume a topic, or all groups if `name` is empty. */
function consumers(view: LagView, name: string): object {
  const consumingGroups = view
    .summaries()
    .filter(({ topics }) => name === "" || topics.some(({ topic }) => topic === name));
  return { consumers: consumingGroups.map(({ groupId }) => groupId) };
}

function detail(view: LagView, groupId: string): object | undefined {
  const group = view.viewedGroup(groupId);
  return group && { topics: consumerDetail(group.positions) };
}

function topicNames(view: LagView): object {
  return { topics: view.topics().map(({ name }) => name) };
}

function clusterModule({ brokers }: LagView, _: string, { settings }: Monitor): object {
  const { intervalMs } = settings;
  const module = {
    "class-name": "kafka",
    servers: Array.from(brokers.values(), ({ host, port }) => `${host}:${port}`),
    "client-profile": {
      name: "",
      "client-id": "naru-monitor",
      "kafka-version": "",
      tls: null,
      sasl: null,
    },
    "topic-refresh": Math.ceil((6 * intervalMs) / 1_000),
    "offset-refresh": Math.ceil(intervalMs / 1_000),
  };
  return { module };
}
