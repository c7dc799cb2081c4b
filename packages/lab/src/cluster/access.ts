import { Kafka } from "@naru/client";
import {
  clientConfigs,
  consumerConfigs,
  kafkaOptionsOf,
  producerConfigs,
} from "@naru/client/tools";
import { parseProperties } from "@naru/config";
import { silentLogger, type Runtime } from "@naru/runtime";
import type { Settings } from "../goals/settings.ts";

/** Connection settings of a cluster. They are strings, so that load processes can receive them. */
export interface Access {
  readonly bootstrapServers: string;
  /** Java client properties for TLS and SASL. Producer and consumer tuning keys are ignored. */
  readonly properties?: string | undefined;
}

/** Creates a client. With `role`, it also applies the producer or consumer settings. */
export function connect(
  { access, runtime }: { readonly access: Access; readonly runtime: Runtime },
  role?: { readonly side: "producer" | "consumer"; readonly settings: Settings },
): Kafka {
  const common = parseProperties(access.properties ?? "")
    .filter(
      ({ key }) => key in clientConfigs || !(key in producerConfigs || key in consumerConfigs),
    )
    .map(({ key, value, line }) => ({ key, value, source: `client properties, line ${line}` }));
  const roleSettings = Object.entries(role?.settings[role.side] ?? {}).map(([key, value]) => {
    return { key, value, source: `${role?.side} settings` };
  });
  const options = kafkaOptionsOf(
    { common, producer: roleSettings, consumer: roleSettings },
    { side: role?.side, logger: silentLogger },
  );
  const { bootstrapServers } = access;
  return new Kafka({ clientId: "naru-lab", ...options, bootstrapServers, runtime });
}
