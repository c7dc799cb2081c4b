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

/** How a cluster is reached. It is plain text, so that it can be sent to the load's processes. */
export interface Access {
  readonly bootstrapServers: string;
  /** A Java client's properties, for TLS and SASL. Keys that tune a client are not used. */
  readonly properties?: string | undefined;
}

/** A client of the cluster; with `role`, its producers or its consumers have those settings. */
export function connect(
  { access, runtime }: { readonly access: Access; readonly runtime: Runtime },
  role?: { readonly side: "producer" | "consumer"; readonly settings: Settings },
): Kafka {
  const common = parseProperties(access.properties ?? "")
    .filter(
      ({ key }) => key in clientConfigs || !(key in producerConfigs || key in consumerConfigs),
    )
    .map(({ key, value, line }) => ({ key, value, source: `client properties, line ${line}` }));
  const own = Object.entries(role?.settings[role.side] ?? {}).map(([key, value]) => {
    return { key, value, source: `${role?.side} settings` };
  });
  const options = kafkaOptionsOf(
    { common, producer: own, consumer: own },
    { side: role?.side, logger: silentLogger },
  );
  const { bootstrapServers } = access;
  return new Kafka({ clientId: "naru-lab", ...options, bootstrapServers, runtime });
}
