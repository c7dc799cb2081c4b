import type { Context } from "hono";
import { quoted } from "../formats/invalid-schema-error.ts";
import { schemaTypes } from "../formats/parse-schema.ts";
import { reject } from "../registry-error.ts";
import { visible } from "../registry/versions.ts";
import type { StoredVersion } from "../store/registry-state.ts";
import { flag, page, unqualified, visibilityOf } from "./request-input.ts";
import { versionResponse, type Registry, type Routes } from "./route.ts";

const LISTED_SCHEMAS_MAX = 1_000;

/** The routes under `/schemas`. */
export const schemaRoutes: Routes = {
  "GET /schemas": (c, registry) => {
    const { state } = registry;
    const prefix = unqualified(c.req.query("subjectPrefix") ?? "");
    const aliases = flag(c, "aliases") ? aliasesBySubject(registry, prefix) : undefined;

    const versions = state
      .subjects()
      .filter((subject) => subject.startsWith(prefix) || aliases?.has(subject))
      .flatMap((subject) =>
        visible(state.versions(subject), visibilityOf(c)).slice(flag(c, "latestOnly") ? -1 : 0),
      );
    return Promise.all(
      page(c, versions, LISTED_SCHEMAS_MAX).map(async (stored) => ({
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
    page(c, [
      ...new Set(visible(holdersOf(c, registry), visibilityOf(c)).map(({ subject }) => subject)),
    ]),
  "GET /schemas/ids/:id/versions": (c, registry) =>
    page(
      c,
      visible(holdersOf(c, registry), visibilityOf(c)).map(({ subject, version }) => ({
        subject,
        version,
      })),
    ),
  "GET /schemas/guids/:guid/ids": (c, registry) =>
    Array.from(new Set(holdersOf(c, registry).map(({ id }) => id)), (id) => ({ context: ".", id })),
};

/** Returns the aliases that start with a prefix, by the subject that they stand for. */
function aliasesBySubject({ state }: Registry, prefix: string): Map<string, string[]> {
  const aliases = new Map<string, string[]>();
  for (const [name, { alias }] of state.configs) {
    // `unqualified` would reject an alias into a context, which another registry may have stored.
    const subject = alias?.replace(/^:[.*]:/, "");
    if (subject && name?.startsWith(prefix))
      aliases.set(subject, [...(aliases.get(subject) ?? []), name].sort());
  }
  return aliases;
}

function holdersOf(c: Context, { state }: Registry): StoredVersion[] {
  const { id, guid = "" } = c.req.param() as { id?: string; guid?: string };
  const holders = state.holders(id === undefined ? guid.toLowerCase() : Number(id));
  return holders.length > 0
    ? holders
    : reject("SCHEMA_NOT_FOUND", `Schema ${quoted(id ?? guid)} does not exist.`);
}

async function schemaResponse(c: Context, registry: Registry): Promise<{ schema: string }> {
  const subject = unqualified(c.req.query("subject") ?? "");
  const holders = holdersOf(c, registry);
  const inSubject = holders.findLast((stored) => stored.subject === subject);
  const { guid, schemaType, references, metadata, ruleSet, schema } = await versionResponse(
    c,
    registry,
    inSubject ?? holders[0]!,
  );
  const content = { guid, schemaType, references, metadata, ruleSet, schema };
  return {
    ...(inSubject && { subject, version: inSubject.version }),
    ...content,
    ...(flag(c, "fetchMaxId") && { maxId: registry.state.maxId }),
  };
}
