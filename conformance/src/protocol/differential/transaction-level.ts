import { updateFeaturesCall } from "@naru/protocol/messages/update-features";
import { until } from "@naru/harness/waiting";
import { calls } from "@naru/harness/wire/calls";
import type { BrokerSide } from "./broker-side.ts";
import type { BrokerPair } from "./broker-pair.ts";

const FEATURE = "transaction.version";
const API_VERSIONS_VERSION = 4;
const UPGRADE = 1;
const SAFE_DOWNGRADE = 2;
const LEVEL_LIMIT_MS = 10_000;

/** Sets transaction.version on both brokers, and waits until both report the new level. */
export async function setTransactionLevel(pair: BrokerPair, level: number): Promise<void> {
  const before = await Promise.all(pair.sides.map(levelOf));
  if (before.every((each) => each === level)) return;
  const upgradeType = before[0]! < level ? UPGRADE : SAFE_DOWNGRADE;
  pair.step(`${FEATURE} from ${before[0]} to ${level}`);
  await pair.send(updateFeaturesCall, 1, {
    featureUpdates: [{ feature: FEATURE, maxVersionLevel: level, upgradeType }],
  });
  for (const side of pair.sides) {
    await until(`${side.name} goes by ${FEATURE} ${level}`, LEVEL_LIMIT_MS, async () =>
      (await levelOf(side)) === level ? true : undefined,
    );
  }
}

async function levelOf({ connection }: BrokerSide): Promise<number> {
  const software = { clientSoftwareName: "naru-conformance", clientSoftwareVersion: "1" };
  const { finalizedFeatures } = await connection.response(
    calls.apiVersions,
    API_VERSIONS_VERSION,
    software,
  );
  return finalizedFeatures.find(({ name }) => name === FEATURE)?.maxVersionLevel ?? 0;
}
