import { nearestKey, suggestKey, type ConfigEntry, type SettingFinding } from "@naru/config";
import { brokerConfigTable } from "./broker-configs.ts";
import { KAFKA_CONTROLLER_KEY } from "./combined-node.ts";
import { listenerConfigBase, type ConfigTexts } from "./config-layers.ts";
import { isListenerKey } from "./listener-config.ts";
import { hasOtherUnit, isNearMiss } from "./near-miss.ts";
import { topicConfigs, type TopicConfigDefinition } from "./topic-configs.ts";

/** Files and variables are shared with Apache Kafka and its plug-ins. These sources are not. */
const strictSources: readonly string[] = ["--set", "config"];
/** Keys that Apache Kafka reads, and that are not in Naru's table. */
const otherKafkaKeys = [
  KAFKA_CONTROLLER_KEY,
  // Passed on to its reporters, providers and remote storage.
  /^(metrics\.(context|jmx)|config\.providers|(rsm|rlmm)\.config|remote\.log\.metadata)\./,
  // Added in 4.4.
  /^group\.(\w+\.assignor\.offload\.enable|share\.dlq\.manager\.class\.name)$/,
  /^group\.streams\.((min\.)?task\.offset\.interval\.ms|(num|max)\.warmup\.replicas)$/,
  /^group\.streams\.acceptable\.recovery\.lag$/,
];
const LISTENER_PREFIX = /^listener\.name\.[^.]*\.(?:(?:plain|scram-sha-\d+|oauthbearer)\.)?/;
/** Correcting a key that was ignored so far changes the broker, and can shorten its retention. */
const REMOVAL_ADVICE = "The key has no effect, so removing it keeps an existing broker unchanged.";
const topicKeys: ReadonlyMap<string, TopicConfigDefinition> = new Map(Object.entries(topicConfigs));

/** The meaning of an unknown key that is evidently a mistake. */
interface Mistake {
  readonly text: string;
  readonly intendedKey: string | null;
}

/**
 * Returns an error or a note for a key that is not a static broker key. A file or a variable may
 * have a plug-in's key, so only a topic key or a near miss is an error there.
 */
export function judgeUnknownKey(entry: ConfigEntry, configured: ConfigTexts): SettingFinding {
  const { key, value, source } = entry;
  const mistake = topicKeyMistake(key) ?? nearMissMistake(key);
  const isStrict = strictSources.includes(source);

  if (mistake !== undefined) {
    // Many files set both keys to be safe, and then nothing is lost.
    const isRedundant = ["", configured.get(mistake.intendedKey ?? "")].includes(value.trim());
    if (isStrict || !isRedundant)
      return { problem: { key, source, problem: `${mistake.text} ${REMOVAL_ADVICE}` } };
  }

  const unknown = brokerConfigTable.has(key)
    ? `${key} can only be set with kafka-configs.sh`
    : `${key} is not a known broker configuration`;
  const hint = hintFor(key, mistake);
  if (isStrict && !otherKafkaKeys.some((pattern) => pattern.test(key)))
    return { problem: { key, source, problem: `${unknown}.${hint || " Remove it."}` } };
  return { note: `${source}: ${unknown} and is ignored.${hint}` };
}

function hintFor(key: string, mistake: Mistake | undefined): string {
  const suggestion = mistake?.intendedKey ?? suggestKey(key, brokerConfigTable.keys()) ?? key;
  return suggestion === key ? "" : ` Did you mean ${suggestion}?`;
}

function topicKeyMistake(key: string): Mistake | undefined {
  const intendedKey = topicKeys.get(key)?.brokerKey;
  if (intendedKey === undefined) return undefined;

  const advice =
    intendedKey === null
      ? "Set it on the topic, with 'naru topic alter'."
      : `To set the default of all topics, use ${intendedKey}.`;
  return { intendedKey, text: `${key} is a topic configuration, not a broker's. ${advice}` };
}

function nearMissMistake(key: string): Mistake | undefined {
  if (brokerConfigTable.has(listenerConfigBase(key) ?? key)) return undefined;

  const prefix = LISTENER_PREFIX.exec(key)?.[0] ?? "";
  const name = key.slice(prefix.length);
  const candidates = [...brokerConfigTable]
    .filter(([each, { state }]) => state !== "does-not-apply" && (!prefix || isListenerKey(each)))
    .map(([each]) => each)
    .filter((each) => isNearMiss(name, each));
  // `log.retention.hour` is nearer to `.hours` than to `.ms`, which would change the value's unit.
  const known = nearestKey(name, candidates) ?? candidates[0];
  if (known === undefined) return undefined;

  const intendedKey = prefix + known;
  const conversion = hasOtherUnit(name, known) ? " Convert the value to that key's unit." : "";
  const text = `${key} is not a known broker configuration. Did you mean ${intendedKey}?`;
  return { intendedKey, text: text + conversion };
}
