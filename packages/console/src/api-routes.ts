import type { Monitor } from "@naru/monitor";
import { LinkedAbortController } from "@naru/runtime";
import { Hono, type Context } from "hono";
import { bodyLimit } from "hono/body-limit";
import type { MutationTypes, QueryTypes, SearchEvent, Session } from "./api.ts";
import type { HandlerContext } from "./handler-context.ts";
import { errorResponse } from "./error-response.ts";
import { brokerMetrics, brokers, configs } from "./handlers/brokers.ts";
import { deleteGroup, group, groups, history, resetOffsets, resetPlan } from "./handlers/groups.ts";
import { produce, produceAgain, record, RECORD_BYTES_MAX } from "./handlers/records.ts";
import { redrive, redrivePlan } from "./handlers/redrive.ts";
import { subject, subjects, topicSubjects } from "./handlers/schemas.ts";
import { search } from "./handlers/search.ts";
import {
  addPartitions,
  configureTopic,
  createTopic,
  deleteTopic,
  emptyTopic,
  overview,
  topic,
  topics,
} from "./handlers/topics.ts";
import { Input, httpError } from "./input.ts";
import type { Sessions } from "./sessions.ts";

const LOGIN_BYTES_MAX = 4_096;
const SEARCHES_MAX = 16;
/** While a page is open, the monitor polls more often, but for at most 2% of the time. */
const ACTIVE_POLLING = { afterMs: 2_500, pollFactor: 50 };

/** Maps each route name to its handler and required ACL. `$topic` refers to that input field. */
type RouteTable<Api extends Record<keyof Api, [unknown, unknown]>> = {
  readonly [Name in keyof Api]: readonly [
    (call: HandlerContext) => Api[Name][1] | Promise<Api[Name][1]>,
    string?,
  ];
};

const READ_TOPIC = "READ on topic $topic";

const queries: RouteTable<QueryTypes> = {
  overview: [overview],
  topics: [topics],
  topic: [topic],
  brokers: [brokers],
  brokerMetrics: [brokerMetrics, "DESCRIBE_CONFIGS on the cluster"],
  groups: [groups],
  group: [group],
  history: [history],
  configs: [configs, "DESCRIBE_CONFIGS for $type $name"],
  resetPlan: [resetPlan, "DESCRIBE on group $group and its topics"],
  record: [record, READ_TOPIC],
  redrivePlan: [
    redrivePlan,
    `${READ_TOPIC}, and DESCRIBE on group $topic.redrive and on the destination topic`,
  ],
  topicSubjects: [topicSubjects],
  subjects: [subjects],
  subject: [subject],
};

const mutations: RouteTable<MutationTypes> = {
  createTopic: [createTopic, "CREATE on topic $topic"],
  addPartitions: [addPartitions, "ALTER on topic $topic"],
  configureTopic: [configureTopic, "ALTER_CONFIGS on topic $topic"],
  deleteTopic: [deleteTopic, "DELETE on topic $topic"],
  emptyTopic: [emptyTopic, "DELETE on topic $topic"],
  deleteGroup: [deleteGroup, "DELETE on group $group"],
  produce: [produce, "WRITE on topic $topic"],
  produceAgain: [produceAgain, "READ and WRITE on topic $topic"],
  redrive: [redrive, `${READ_TOPIC} and on group $topic.redrive, and WRITE on topic $to`],
  resetOffsets: [resetOffsets, "READ on group $group and its topics"],
};

export interface ApiDependencies extends Pick<HandlerContext, "filterWorkers" | "registry"> {
  readonly monitor: Monitor;
  readonly sessions: Sessions;
  readonly readOnly: boolean;
}

/** Creates the routes under `/api`. Responses are JSON, with an `error` message on failure. */
export function apiRoutes(deps: ApiDependencies): Hono {
  const app = new Hono();
  app.onError((error, c) => sendError(c, errorResponse(error)));
  addSessions(app, deps);
  // Authenticate before reading the request body.
  app.use(
    (c, next) =>
      deps.sessions.callerOf(c) === undefined ? Promise.reject(unauthenticatedError()) : next(),
    limitBodySize(RECORD_BYTES_MAX),
  );

  for (const [name, [handle, requiredAcl]] of Object.entries(queries)) {
    app.get(`/${name}`, async (c) =>
      respond(c, await handlerContextOf(c, deps), requiredAcl, handle),
    );
  }
  for (const [name, [handle, requiredAcl]] of Object.entries(mutations)) {
    app.post(`/${name}`, async (c) => {
      if (deps.readOnly)
        throw httpError(403, "This console was started with --read-only and cannot make changes.");
      return respond(c, await handlerContextOf(c, deps), requiredAcl, async (call) => {
        const result = await handle(call);
        // Refresh the caches, so that the page's next query reflects this change.
        call.caller.invalidatePermissions();
        await deps.monitor.refresh();
        return result;
      });
    });
  }

  addSearch(app, deps);
  return app;
}

function addSessions(app: Hono, { sessions, monitor, readOnly, registry }: ApiDependencies): void {
  let refreshing: Promise<void> | undefined;
  app.get("/session", (c) => {
    const caller = sessions.callerOf(c);
    if (caller === undefined) return c.json<Session>({ login: sessions.kind, inside: null });

    const { user } = caller;
    const nowMs = monitor.clock.nowMs();
    // Hide notices from Kafka users, who may not be authorized to see the topics and files named.
    const status = user === null ? monitor.status : { ...monitor.status, notices: [] };
    if (
      nowMs - (status.updatedMs ?? 0) >
      Math.max(ACTIVE_POLLING.afterMs, ACTIVE_POLLING.pollFactor * status.lookMs)
    ) {
      refreshing ??= monitor.refresh().finally(() => (refreshing = undefined));
    }

    return c.json<Session>({
      login: sessions.kind,
      inside: {
        user,
        clusterName: monitor.settings.clusterName,
        readOnly,
        hasRegistry: registry !== undefined,
        status,
        nowMs,
      },
    });
  });

  app.post("/logIn", limitBodySize(LOGIN_BYTES_MAX), async (c) => {
    const input = await inputOf(c);
    const id = await sessions.logIn({ user: input.text("user"), password: input.text("password") });
    if (id === undefined) throw httpError(401, "Invalid credentials.");
    return c.json(id);
  });
  app.post("/logOut", async (c) => c.json(await sessions.logOut(c).then(() => null)));
}

function addSearch(app: Hono, deps: ApiDependencies): void {
  let searchCount = 0;
  const lineOf = (event: SearchEvent): Buffer => Buffer.from(`${JSON.stringify(event)}\n`);

  async function* linesOf(call: HandlerContext, sessionEnd?: AbortSignal): AsyncGenerator<Buffer> {
    const stop = new LinkedAbortController(call.signal, sessionEnd);
    searchCount += 1;
    try {
      if (searchCount > SEARCHES_MAX)
        throw httpError(
          429,
          `${SEARCHES_MAX} searches are already running. Stop one and try again.`,
        );
      for await (const event of search({ ...call, signal: stop.signal })) {
        stop.signal.throwIfAborted();
        yield lineOf(event);
      }
    } catch (error) {
      const cause = sessionEnd?.aborted ? unauthenticatedError() : error;
      if (!call.signal.aborted)
        yield lineOf({ error: errorResponse(cause, aclText(READ_TOPIC, call)).message });
    } finally {
      stop.unlink();
      searchCount -= 1;
    }
  }

  app.post("/records", async (c) => {
    const sessionEnd = deps.sessions.endSignalOf(c);
    const call = await handlerContextOf(c, deps);
    const lines = linesOf(call, sessionEnd);
    call.signal.addEventListener("abort", () => void lines.return(undefined));
    // Disable nginx's response buffering, which would delay the streamed lines.
    return c.body(ReadableStream.from(lines), 200, {
      "content-type": "application/x-ndjson",
      "x-accel-buffering": "no",
    });
  });
}

async function handlerContextOf(
  c: Context,
  { sessions, monitor, filterWorkers, registry }: ApiDependencies,
): Promise<HandlerContext> {
  const { signal } = c.req.raw;
  const admitted = await sessions.authenticate(c);
  if (admitted === undefined) throw unauthenticatedError();
  return {
    input: await inputOf(c),
    caller: admitted.caller,
    view: monitor.view(admitted.sight),
    monitor,
    filterWorkers,
    registry,
    signal,
  };
}

async function inputOf({ req }: Context): Promise<Input> {
  return new Input(req.method === "POST" ? await req.json().catch(() => null) : req.query());
}

async function respond(
  c: Context,
  call: HandlerContext,
  requiredAcl: string | undefined,
  handle: (call: HandlerContext) => unknown,
): Promise<Response> {
  try {
    return c.json(await handle(call));
  } catch (error) {
    return sendError(c, errorResponse(error, requiredAcl && aclText(requiredAcl, call)));
  }
}

function aclText(requiredAcl: string, { input }: HandlerContext): string {
  return requiredAcl.replace(/\$(\w+)/g, (_, name: string) => input.text(name));
}

function sendError(c: Context, { status, message }: ReturnType<typeof errorResponse>): Response {
  return c.json({ error: message }, status);
}

function limitBodySize(maxSize: number): ReturnType<typeof bodyLimit> {
  return bodyLimit({
    maxSize,
    onError: (c) =>
      sendError(c, { status: 413, message: `The request is larger than ${maxSize} bytes.` }),
  });
}

function unauthenticatedError(): Error {
  return httpError(401, "Authentication is required.");
}
