import { advise, escapeControls } from "@naru/runtime";
import { SchemaRegistryError } from "../client/schema-registry-error.ts";
import type { Rule, RuleSet } from "../client/schema-source.ts";
import type { SerdeSettings } from "./serde-options.ts";

/** Reports the data contract rules of schemas, because the serdes do not execute rules. */
export class RuleGuard {
  readonly #settings: SerdeSettings;

  constructor(settings: SerdeSettings) {
    this.#settings = settings;
  }

  /** Returns an error if a rule must transform the data before it is sent. Otherwise warns. */
  checkWriting(subject: string, ruleSet: RuleSet | undefined): Error | undefined {
    const transform = this.#enabledRules(ruleSet).find(
      ({ kind, mode }) => kind !== "CONDITION" && (mode ?? "WRITEREAD").startsWith("WRITE"),
    );
    if (transform !== undefined)
      return new SchemaRegistryError(
        "INVALID_SCHEMA",
        `Cannot serialize for subject ${subject}: ${labelOf(transform)} must transform the data, and Naru does not execute rules. ` +
          "Set ignoreRules (ignore.rules) to send the data without the transformation.",
      );
    this.warn(`Subject ${subject}`, ruleSet);
    return undefined;
  }

  /** Logs each enabled rule once. */
  warn(owner: string, ruleSet: RuleSet | undefined): void {
    for (const rule of this.#enabledRules(ruleSet).map(labelOf)) {
      advise(
        this.#settings,
        "NARU_RULE_NOT_EXECUTED",
        `${owner} has ${rule}, which Naru does not execute. Set ignoreRules (ignore.rules) to turn off this warning.`,
        { subject: rule },
      );
    }
  }

  #enabledRules(ruleSet: RuleSet | undefined): Rule[] {
    if (this.#settings.ignoreRules) return [];
    return [ruleSet?.domainRules, ruleSet?.encodingRules, ruleSet?.migrationRules]
      .flatMap((rules) => rules ?? [])
      .filter(({ disabled }) => disabled !== true);
  }
}

function labelOf({ name, type }: Rule): string {
  return escapeControls(`the ${type} rule "${name}"`);
}
