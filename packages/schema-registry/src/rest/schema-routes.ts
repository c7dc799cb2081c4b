import type { Context } from "hono";
import { quoted } from "../formats/invalid-schema-error.ts";
import { schemaTypes } from "../formats/parse-schema.ts";
import { reject } from "../registry-error.ts";
import { visibleVersions } from "../registry/versions.ts";
import type { StoredVersion } from "../store/registry-state.ts";
import { flag, paginate, stripContext, visibilityOf } from "./request-input.ts";
import { versionResponse, type Registry, type Routes } from "./route.ts";

const LISTED_SCHEMAS_MAX = 1_000;

/** The routes under `/schemas`. */
export const schemaRoutes: Routes = {
  "GET /schemas": (c, registry) => {
    const { state } = registry;
    const prefix = stripContext(c.req.query("subjectPrefix") ?? "");
    const aliases = flag(c, "aliases") ? aliasesBySubject(registry, prefix) : undefined;

    const versions = state
      .subjects()
      .filter((subject) => subject.startsWith(prefix) || aliases?.has(subject))
      .flatMap((subject) =>
        visibleVersions(state.versions(subject), visibilityOf(c)).slice(
          flag(c, "latestOnly") ? -1 : 0,
        ),
      );
    return Promise.all(
      paginate(c, versions, LISTED_SCHEMAS_MAX).map(async (stored) => ({
        ...(await versionResponse(c, registry, stored)),
        aliases: aliases?.get(stored.subject),
      })),
    );
  },
  "GET /schemas/types": () => schemaTypes,
  "GET /schemas/ids/:id": schemaResponse,
  "GET /schemas/guids/:guid": schemaResponse,
  "GET /schemas/ids/:id/schema": async (c, registry) => (await schemaResponse(c, registry)).schema,
  "GET /schemas/ids/:id/subjects": (c, registry) =>
    paginate(c, [
      ...new Set(
        visibleVersions(versionsOfSchema(c, registry), visibilityOf(c)).map(
          ({ subject }) => subject,
        ),
      ),
    ]),
  "GET /schemas/ids/:id/versions": (c, registry) =>
    paginate(
      c,
      visibleVersions(versionsOfSchema(c, registry), visibilityOf(c)).map(
        ({ subject, version }) => ({
          subject,
          version,
        }),
      ),
    ),
  "GET /schemas/guids/:guid/ids": (c, registry) =>
    Array.from(new Set(versionsOfSchema(c, registry).map(({ id }) => id)), (id) => ({
      context: ".",
      id,
    })),
};

/** Returns the aliases that start with a prefix, by the subject that they stand for. */
function aliasesBySubject({ state }: Registry, prefix: string): Map<string, string[]> {
  const aliases = new Map<string, string[]>();
  for (const [name, { alias }] of state.configs) {
    // `stripContext` would reject an alias into a context, which another registry may have stored.
    const subject = alias?.replace(/^:[.*]:/, "");
    if (subject && name?.startsWith(prefix))
      aliases.set(subject, [...(aliases.get(subject) ?? []), name].sort());
  }
  return aliases;
}

function versionsOfSchema(c: Context, { state }: Registry): StoredVersion[] {
  const { id, guid = "" } = c.req.param() as { id?: string; guid?: string };
  const schemaVersions = state.versionsWithId(id === undefined ? guid.toLowerCase() : Number(id));
  return schemaVersions.length > 0
    ? schemaVersions
    : reject("SCHEMA_NOT_FOUND", `Schema ${quoted(id ?? guid)} does not exist.`);
}

async function schemaResponse(c: Context, registry: Registry): Promise<{ schema: string }> {
  const subject = stripContext(c.req.query("subject") ?? "");
  const schemaVersions = versionsOfSchema(c, registry);
  const subjectVersion = schemaVersions.findLast((stored) => stored.subject === subject);
  const { guid, schemaType, references, metadata, ruleSet, schema } = await versionResponse(
    c,
    registry,
    subjectVersion ?? schemaVersions[0]!,
  );
  const content = { guid, schemaType, references, metadata, ruleSet, schema };
  return {
    ...(subjectVersion && { subject, version: subjectVersion.version }),
    ...content,
    ...(flag(c, "fetchMaxId") && { maxId: registry.state.maxId }),
  };
}
