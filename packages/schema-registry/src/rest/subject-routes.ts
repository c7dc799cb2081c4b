import type { Context } from "hono";
import { InvalidSchemaError, quoted } from "../formats/invalid-schema-error.ts";
import { schemaTypes } from "../formats/parse-schema.ts";
import { reject } from "../registry-error.ts";
import { CandidateSchema, type SchemaRequest } from "../registry/candidate.ts";
import { deleteSubject, deleteVersion } from "../registry/deletion.ts";
import { withInheritedMetadata, register } from "../registry/registration.ts";
import {
  LATEST,
  referrersOf,
  requireSubject,
  requireVersion,
  visibleVersions,
} from "../registry/versions.ts";
import type { StoredVersion } from "../store/registry-state.ts";
import {
  flag,
  paginate,
  schemaRequestOf,
  subjectName,
  stripContext,
  versionOf,
  visibilityOf,
} from "./request-input.ts";
import { versionResponse, type Registry, type Routes } from "./route.ts";

/** The routes under `/subjects` and `/compatibility`. */
export const subjectRoutes: Routes = {
  "GET /subjects": (c, { state }) => {
    const prefix = stripContext(c.req.query("subjectPrefix") ?? "");
    const { deleted, deletedOnly } = visibilityOf(c);
    const isLive = (subject: string): boolean =>
      visibleVersions(state.versions(subject)).length > 0;
    return paginate(
      c,
      state
        .subjects()
        .filter(
          (subject) =>
            subject.startsWith(prefix) &&
            (deletedOnly ? !isLive(subject) : deleted || isLive(subject)),
        ),
    );
  },

  "GET /subjects/:subject/versions": (c, registry) => {
    const deletedAsNegative = flag(c, "deletedAsNegative");
    const versions = requireSubject(registry.state, subjectOf(c, registry), {
      ...visibilityOf(c),
      ...(deletedAsNegative && { deleted: true }),
    });
    return paginate(
      c,
      versions.map(({ version, deleted }) => (deleted && deletedAsNegative ? -version : version)),
    );
  },

  "GET /subjects/:subject/versions/:version": (c, registry) =>
    versionResponse(c, registry, requestedVersion(c, registry)),

  "GET /subjects/:subject/versions/:version/schema": async (c, registry) =>
    (await versionResponse(c, registry, requestedVersion(c, registry))).schema,

  "GET /subjects/:subject/versions/:version/referencedby": (c, registry) => {
    const referrers = visibleVersions(
      referrersOf(registry.state, [requestedVersion(c, registry)]),
      visibilityOf(c),
    );
    return paginate(
      c,
      [...new Set(referrers.map(({ id }) => id))].sort((a, b) => a - b),
    );
  },

  "GET /subjects/:subject/metadata": (c, registry) => {
    const { key: keys = [], value: values = [] } = c.req.queries();
    const found = requireSubject(registry.state, subjectOf(c, registry), visibilityOf(c)).findLast(
      ({ metadata }) => keys.every((key, index) => metadata?.properties?.[key] === values[index]),
    );
    return versionResponse(
      c,
      registry,
      found ??
        reject("SCHEMA_NOT_FOUND", "No version of the subject has these metadata properties."),
    );
  },

  "POST /subjects/:subject": async (c, registry) => {
    const request = await requestOf(c, registry);
    const versions = requireSubject(registry.state, request.subject, visibilityOf(c));
    const candidate = new CandidateSchema(registry.resolver, request);
    const found = candidate.findIn(versions);
    return versionResponse(
      c,
      registry,
      found ??
        reject(
          "SCHEMA_NOT_FOUND",
          `The schema is not registered under ${quoted(request.subject)}.`,
        ),
    );
  },

  "POST /subjects/:subject/versions": async (c, registry) => {
    const request = await requestOf(c, registry);
    const { subject, id } = request;
    // Ids are shared by all subjects, so specifying one is a registry-wide change.
    const target = id === undefined ? ({ operation: "register", subject } as const) : "registry";
    const { subject: _, ...response } = await versionResponse(
      c,
      registry,
      await registry.change(target, () => register(registry.resolver, request)),
    );
    return response;
  },

  "DELETE /subjects/:subject": (c, registry) => {
    const deletion = { subject: subjectOf(c, registry), isPermanent: flag(c, "permanent") };
    return registry.change({ operation: "delete", subject: deletion.subject }, () =>
      deleteSubject(registry.state, deletion),
    );
  },

  "DELETE /subjects/:subject/versions/:version": (c, registry) => {
    const deletion = { subject: subjectOf(c, registry), isPermanent: flag(c, "permanent") };
    return registry.change({ operation: "delete", subject: deletion.subject }, () =>
      deleteVersion(registry.state, versionOf(c), deletion),
    );
  },

  "POST /compatibility/subjects/:subject/versions/:version?": async (c, registry) => {
    const request = await requestOf(c, registry);
    let versions = visibleVersions(registry.state.versions(request.subject));
    if (c.req.param("version") !== undefined)
      versions =
        versionOf(c) === LATEST ? versions.slice(-1) : [requireVersion(versions, versionOf(c))];

    const isVerbose = flag(c, "verbose");
    try {
      const candidate = new CandidateSchema(
        registry.resolver,
        withInheritedMetadata(registry.state, request),
      );
      candidate.validate();
      const messages = candidate.incompatibilities(versions);
      return { is_compatible: messages.length === 0, ...(isVerbose && { messages }) };
    } catch (error) {
      if (isVerbose && error instanceof InvalidSchemaError)
        return { is_compatible: false, messages: [error.message] };
      throw error;
    }
  },
};

/** Returns the subject in the path, or the subject that it is an alias for. */
function subjectOf(c: Context, { state }: Registry): string {
  const subject = subjectName(c.req.param("subject")!);
  return subjectName(state.configs.get(subject)?.alias || subject);
}

function requestedVersion(c: Context, registry: Registry): StoredVersion {
  const version = versionOf(c);
  const versions = requireSubject(registry.state, subjectOf(c, registry), visibilityOf(c));
  const live = visibleVersions(versions);
  return requireVersion(version === LATEST && live.length > 0 ? live : versions, version);
}

async function requestOf(c: Context, registry: Registry): Promise<SchemaRequest> {
  const request = await schemaRequestOf(c, subjectOf(c, registry));
  // An empty schema means the latest version, whose type may change before the write.
  for (const type of request.schema === "" ? schemaTypes : [request.schemaType])
    await registry.resolver.load(type);
  return request;
}
