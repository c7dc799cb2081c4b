import { messageOf } from "@naru/runtime";
import {
  subjectPath,
  type RestClient,
  type SchemaRegistryError,
  type SchemaVersion,
} from "@naru/schema-registry/tools";
import type { SubjectDetail, SubjectVersion, TopicSubjects } from "../api.ts";
import { CALL_TIMEOUT } from "../caller.ts";
import type { HandlerContext } from "../handler-context.ts";
import { httpError } from "../input.ts";

const SUBJECT_NOT_FOUND = 40401;

/** Returns the subjects that the caller may see. */
export async function subjects(call: HandlerContext): Promise<string[]> {
  const all = await registryClientOf(call).request<string[]>("GET", "/subjects");
  return all.filter(await visibleSubjectFilter(call)).sort();
}

/** Returns one version of a subject, by default the latest, and the version to compare it with. */
export async function subject(call: HandlerContext): Promise<SubjectDetail> {
  const rest = registryClientOf(call);
  const name = call.input.text("subject");
  if (!(await visibleSubjectFilter(call))(name))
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
  const [selected, compared, config] = await Promise.all([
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

  return {
    versions,
    shown: selected,
    base: compared,
    compatibility: config?.compatibilityLevel ?? null,
  };
}

/** Returns the subjects that TopicNameStrategy selects for a topic, if they exist. */
export async function topicSubjects(call: HandlerContext): Promise<TopicSubjects> {
  const { registry, input } = call;
  const topic = input.text("topic");
  if (registry === undefined) return {};
  // The broker authorizes the caller, because the registry sees only the console's credentials.
  await call.caller.admin.describeTopic(topic, CALL_TIMEOUT);

  const find = async (part: "key" | "value"): Promise<TopicSubjects> => {
    try {
      await registry.latest(`${topic}-${part}`);
      return { [part]: `${topic}-${part}` };
    } catch (error) {
      if ((error as SchemaRegistryError).errorCode === SUBJECT_NOT_FOUND) return {};
      throw httpError(
        503,
        `Cannot check whether ${topic} has a schema. ${messageOf(error)} To produce anyway, select "Text without a schema".`,
      );
    }
  };
  const [key, value] = await Promise.all([find("key"), find("value")]);
  return { ...key, ...value };
}

function registryClientOf({ registry }: HandlerContext): RestClient {
  if (registry !== undefined) return registry.rest;
  throw httpError(
    404,
    "No schema registry is configured. Start the console with --schema-registry.",
  );
}

/** The console reads with its own credentials, so a user sees only their topics' subjects. */
async function visibleSubjectFilter({
  caller,
}: HandlerContext): Promise<(subject: string) => boolean> {
  const visible = await caller.visibleResources();
  return (name) =>
    visible === undefined || visible.topics.has(name.slice(0, Math.max(0, name.lastIndexOf("-"))));
}
