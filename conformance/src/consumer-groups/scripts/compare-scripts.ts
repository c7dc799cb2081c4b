import assert from "node:assert/strict";
import { kafkaTarget } from "@naru/harness/apache-kafka/server";
import type { RunningBroker } from "@naru/harness/brokers/target";
import type { SuiteContext } from "../../runner/suite.ts";
import { differences } from "./line-differences.ts";

/** A request sequence that runs against both brokers. */
interface Script {
  readonly name: string;
  /** Broker settings. Scripts with equal settings share a pair of brokers. */
  readonly settings: Readonly<Record<string, string>>;
}

/** Runs one check per script, which compares the target's responses with Apache Kafka's. */
export async function compareScripts<S extends Script>(
  { target, check }: Pick<SuiteContext, "target" | "check">,
  scripts: readonly S[],
  options: {
    readonly settings: Readonly<Record<string, string>>;
    transcriptOf(broker: RunningBroker, script: S): Promise<string[]>;
  },
): Promise<void> {
  const bySettings = Map.groupBy(scripts, ({ settings }) => JSON.stringify(settings));
  for (const group of bySettings.values()) {
    const settings = { ...options.settings, ...group[0]!.settings };
    await using targetBroker = await target.start({ settings });
    await using kafkaBroker = await kafkaTarget.start({ settings });
    for (const script of group) {
      await check(script.name, async () => {
        const [transcript, expected] = await Promise.all([
          options.transcriptOf(targetBroker, script),
          options.transcriptOf(kafkaBroker, script),
        ]);
        assert.equal(differences(transcript, expected), "");
      });
    }
  }
}
