import type { Context } from "hono";
import { quoted } from "../formats/invalid-schema-error.ts";
import { reject } from "../registry-error.ts";
import { clearForImport } from "../registry/deletion.ts";
import {
  compatibilityLevels,
  configOf,
  modeOf,
  modes,
  ownConfigOf,
  requireWritable,
} from "../registry/settings.ts";
import { settingRecord, type SubjectConfig } from "../store/schema-records.ts";
import type { ChangeTarget } from "./request-access.ts";
import { bodyOf, flag, subjectName, stripContext } from "./request-input.ts";
import type { Routes } from "./route.ts";

/** The type or the choices of each field of `PUT /config`. */
const configFields = {
  compatibility: compatibilityLevels,
  compatibilityPolicy: ["STRICT", "LENIENT"],
  compatibilityGroup: "string",
  alias: "string",
  normalize: "boolean",
  validateNewSchemas: "boolean",
} as const;

/** The routes under `/config` and `/mode`. Without a subject, they apply to the whole registry. */
export const settingRoutes: Routes = {
  "GET /config/:subject?": (c, { state }) => {
    const subject = scopeOf(c);
    if (flag(c, "defaultToGlobal")) return configOf(state, subject);
    if (subject !== undefined && !state.configs.has(subject))
      reject("CONFIG_NOT_FOUND", noSettingMessage(subject, "configuration"));
    return ownConfigOf(state, subject);
  },

  "PUT /config/:subject?": async (c, { state, change }) => {
    const subject = scopeOf(c);
    const result = configUpdateOf(await bodyOf(c));
    const { compatibility, ...rest } = result;
    if (rest.alias && subject === undefined)
      reject("INVALID_SUBJECT", "An alias requires a subject in the path.");
    if (rest.alias) subjectName(rest.alias);
    return change(configureTarget(subject), () => {
      requireWritable(state, subject);
      const config = {
        ...state.configs.get(subject),
        ...rest,
        ...(compatibility && { compatibilityLevel: compatibility }),
      };
      return { records: [settingRecord("CONFIG", subject, config)], result };
    });
  },

  "DELETE /config/:subject?": (c, { state, change }) =>
    change(configureTarget(scopeOf(c)), () => {
      const subject = scopeOf(c);
      if (subject !== undefined && !state.configs.has(subject))
        reject("SUBJECT_NOT_FOUND", noSettingMessage(subject, "configuration"));
      requireWritable(state, subject);
      return {
        records: [settingRecord("CONFIG", subject, undefined)],
        result: ownConfigOf(state, subject),
      };
    }),

  "GET /mode/:subject?": (c, { state }) => {
    const subject = scopeOf(c);
    if (subject !== undefined && !state.modes.has(subject) && !flag(c, "defaultToGlobal"))
      reject("MODE_NOT_FOUND", noSettingMessage(subject, "mode"));
    return { mode: modeOf(state, subject) };
  },

  "PUT /mode/:subject?": async (c, { state, change }) => {
    const subject = scopeOf(c);
    const { mode: requestedMode } = await bodyOf(c, { keepsNulls: true });
    if (requestedMode === null)
      return change("registry", () => ({
        records: [settingRecord("MODE", subject, undefined)],
        result: { mode: null },
      }));

    const mode =
      choiceOf(modes, requestedMode) ??
      reject("INVALID_MODE", `"mode" must be one of ${modes.join(", ")}.`);
    // Requires registry-wide access, because IMPORT mode purges versions and assigns ids, and a
    // subject's mode overrides a global READONLY.
    return change("registry", () => {
      const purgesVersions =
        mode === "IMPORT" && modeOf(state, subject) !== mode && !flag(c, "force");
      return {
        records: [
          ...(purgesVersions ? clearForImport(state, subject) : []),
          settingRecord("MODE", subject, { mode }),
        ],
        result: { mode },
      };
    });
  },

  "DELETE /mode/:subject?": (c, { state, change }) =>
    change("registry", () => {
      const subject = scopeOf(c);
      if (subject !== undefined && !state.modes.has(subject))
        reject("SUBJECT_NOT_FOUND", noSettingMessage(subject, "mode"));
      const scopes =
        subject === undefined && flag(c, "recursive") ? [...state.modes.keys()] : [subject];
      return {
        records: scopes.map((scope) => settingRecord("MODE", scope, undefined)),
        result: { mode: modeOf(state, subject) },
      };
    }),
};

function scopeOf(c: Context): string | undefined {
  const name = stripContext(c.req.param("subject") ?? "");
  return name === "" ? undefined : subjectName(name);
}

function configureTarget(subject: string | undefined): ChangeTarget {
  return subject === undefined ? "registry" : { operation: "configure", subject };
}

function noSettingMessage(subject: string, setting: "configuration" | "mode"): string {
  return `Subject ${quoted(subject)} has no ${setting} of its own, so the global one applies.`;
}

function choiceOf(choices: readonly string[], value: unknown): string | undefined {
  return choices.find((choice) => typeof value === "string" && choice === value.toUpperCase());
}

function configUpdateOf(body: Record<string, unknown>): SubjectConfig & { compatibility?: string } {
  // Clients may send back the response of a GET, which names the field `compatibilityLevel`.
  const { compatibilityLevel, ...rest } = body;
  const update: Record<string, unknown> = {};

  for (const [name, value] of Object.entries({ compatibility: compatibilityLevel, ...rest })) {
    const rule = Object.hasOwn(configFields, name)
      ? configFields[name as keyof typeof configFields]
      : undefined;
    if (rule === undefined) {
      if (value)
        reject(
          "NOT_PERMITTED",
          `The setting ${quoted(name)} is not supported. Use ${Object.keys(configFields).join(", ")}.`,
        );
    } else if (typeof rule === "string") {
      update[name] =
        typeof value === rule ? value : reject("BAD_REQUEST", `"${name}" must be a ${rule}.`);
    } else if (value !== undefined) {
      update[name] =
        choiceOf(rule, value) ??
        reject("INVALID_COMPATIBILITY", `"${name}" must be one of ${rule.join(", ")}.`);
    }
  }

  return update;
}
