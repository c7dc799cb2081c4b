import type { SerdeSettings } from "./serde-options.ts";

/** Applies the subject name strategy. Returns undefined if it needs a missing record name. */
export function subjectName(
  settings: SerdeSettings,
  { topic, part }: { topic: string; part: "key" | "value" },
  recordName: string | undefined,
): string | undefined {
  if (settings.subject !== undefined) return settings.subject;
  const strategy = settings[`${part}SubjectNameStrategy`];
  if (strategy === "TopicNameStrategy") return `${topic}-${part}`;
  if (recordName === undefined) return undefined;
  return strategy === "RecordNameStrategy" ? recordName : `${topic}-${recordName}`;
}
