import { subjectPath, type RestClient, type SchemaVersion } from "@naru/schema-registry/tools";
import type { SubjectDetail, SubjectVersion } from "../api.ts";
import type { HandlerContext } from "../handler-context.ts";
import { httpError } from "../input.ts";

/** Returns the subjects that the caller may see. */
export async function subjects(call: HandlerContext): Promise<string[]> {
  const all = await restOf(call).request<string[]>("GET", "/subjects");
  return all.filter(await visibility(call)).sort();
}

/** Returns one version of a subject, by default the latest, and the version to compare it with. */
export async function subject(call: HandlerContext): Promise<SubjectDetail> {
  const rest = restOf(call);
  const name = call.input.text("subject");
  if (!(await visibility(call))(name))
    throw httpError(403, "Not authorized: this action requires DESCRIBE on the subject's topic.");
  const path = `${subjectPath(name)}/versions`;
  const read = async (version: number): Promise<SubjectVersion> => {
    const {
      id,
      schema,
      schemaType = "AVRO",
      references = [],
    } = await rest.request<SchemaVersion>("GET", `${path}/${version}`);
    return { version, id, schema, schemaType, references };
  };
  const versions = await rest.request<number[]>("GET", path);
  const version = call.input.optionalInteger("version") ?? versions.at(-1)!;
  const base = call.input.optionalInteger("base") ?? versions.findLast((each) => each < version);
  const [shown, compared, config] = await Promise.all([
    read(version),
    base === undefined ? null : read(base),
    // Reading the configuration can require a separate permission.
    rest
      .request<{ compatibilityLevel?: string }>(
        "GET",
        `/config/${encodeURIComponent(name)}?defaultToGlobal=true`,
      )
      .catch(() => undefined),
  ]);
  return { versions, shown, base: compared, compatibility: config?.compatibilityLevel ?? null };
}

function restOf({ registry }: HandlerContext): RestClient {
  if (registry !== undefined) return registry.rest;
  throw httpError(
    404,
    "No schema registry is configured. Start the console with --schema-registry.",
  );
}

/** The console reads with its own credentials, so a user sees only their topics' subjects. */
async function visibility({ caller }: HandlerContext): Promise<(subject: string) => boolean> {
  const sight = await caller.sight();
  return (name) =>
    sight === undefined || sight.topics.has(name.slice(0, Math.max(0, name.lastIndexOf("-"))));
}
