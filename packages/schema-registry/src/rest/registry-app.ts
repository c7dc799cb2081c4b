import type { Kafka } from "@naru/client";
import { SOFTWARE } from "@naru/connection";
import { messageOf } from "@naru/runtime";
import { Hono, type Context } from "hono";
import type { ContentfulStatusCode } from "hono/utils/http-status";
import { InvalidSchemaError, quoted } from "../formats/invalid-schema-error.ts";
import { RegistryError } from "../registry-error.ts";
import { SchemaResolver } from "../registry/schema-resolver.ts";
import type { SchemaStore } from "../store/schema-store.ts";
import { accessOf, authorize, type Access, type AccessOptions } from "./request-access.ts";
import type { Registry, Routes } from "./route.ts";
import { schemaRoutes } from "./schema-routes.ts";
import { settingRoutes } from "./setting-routes.ts";
import { subjectRoutes } from "./subject-routes.ts";

const HEADERS = {
  "content-type": "application/vnd.schemaregistry.v1+json",
  "x-content-type-options": "nosniff",
};
const UNSUPPORTED = /^\/(contexts|exporters|associations|dek-registry)\b/;

/** Creates the REST API without listening on a socket. */
export function registryApp(kafka: Kafka, store: SchemaStore, options: AccessOptions = {}): Hono {
  const { state } = store;
  const resolver = new SchemaResolver(state);
  const app = new Hono({ strict: false });
  // Health checks send no credentials.
  app.get("/", (c) => c.body("{}", 200, HEADERS));

  for (const [route, handle] of Object.entries({
    ...subjectRoutes,
    ...schemaRoutes,
    ...settingRoutes,
    ...serverRoutes(kafka),
  })) {
    const [method, path] = route.split(" ") as [string, string];
    app.on(method, path, async (c) => {
      const change = authorizedChange(store, await accessOf(c.req, options));
      const outage = await store.refresh();
      try {
        const result = await handle(c, { state, resolver, change });
        return c.body(typeof result === "string" ? result : JSON.stringify(result), 200, HEADERS);
      } catch (error) {
        if (!(error instanceof RegistryError) || error.status !== 404) throw error;

        // The state may be outdated, and a deserializer would treat a 404 as final.
        throw outage ?? (await store.confirm()) ?? error;
      }
    });
  }

  app.notFound((c) => {
    const feature = UNSUPPORTED.exec(c.req.path)?.[1];
    const message =
      feature === undefined
        ? `There is no route for ${c.req.method} ${quoted(c.req.path)}.`
        : `The ${feature} API is not supported.`;
    return errorResponse(c, new RegistryError("ROUTE_NOT_FOUND", message));
  });

  app.onError((error, c) => {
    if (error instanceof RegistryError) return errorResponse(c, error);
    if (error instanceof InvalidSchemaError)
      return errorResponse(c, new RegistryError(error.code, error.message));
    kafka.logger.error(`${c.req.method} ${quoted(c.req.path)} failed: ${messageOf(error)}`);
    return errorResponse(
      c,
      new RegistryError("INTERNAL", "The request failed. See the registry's log for details."),
    );
  });

  return app;
}

function authorizedChange(store: SchemaStore, access: Access): Registry["change"] {
  return async (target, computeChange) => {
    if (access !== "write") {
      // Serializers register on first use, so any user may register a schema that already exists.
      const { records, result } = computeChange();
      if (records.length === 0) return result;
      await authorize(access, target);
    }
    return store.change(computeChange);
  };
}

function serverRoutes(kafka: Kafka): Routes {
  return {
    "GET /contexts": () => ["."],
    // Confluent's serializers request a topic's associations before they choose a subject name.
    "GET /associations/resources/:namespace/:name": () => [],
    "GET /v1/metadata/version": () => ({ version: SOFTWARE.clientSoftwareVersion }),
    "GET /v1/metadata/id": async () => {
      const { clusterId } = await kafka.admin().describeCluster();
      return {
        scope: {
          path: [],
          clusters: { "kafka-cluster": clusterId, "schema-registry-cluster": "schema-registry" },
        },
      };
    },
  };
}

function errorResponse(c: Context, { errorCode, message, status }: RegistryError): Response {
  if (status === 401)
    c.header("www-authenticate", 'Basic realm="Schema Registry", charset="UTF-8"');
  return c.body(
    JSON.stringify({ error_code: errorCode, message }),
    status as ContentfulStatusCode,
    HEADERS,
  );
}
