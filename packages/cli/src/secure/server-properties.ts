import { addressText } from "../name-of.ts";
import { escapePropertyValue } from "../user/client-snippets.ts";

/** The paths, host and ports chosen at the first start. */
export interface NodeLocations {
  readonly directory: string;
  readonly dataDir: string;
  /** The advertised host name, or undefined to listen on loopback only. */
  readonly host: string | undefined;
  readonly ports: {
    readonly clients: number;
    readonly controller: number;
    readonly internal: number;
  };
}

/** Prefix of the comment that records the original path, so that a copy can relocate its paths. */
export const ORIGINAL_PATH_PREFIX = "# Made in ";

/** Generates the `server.properties` of a new secure directory. Apache Kafka also accepts it. */
export function serverProperties({ directory, dataDir, host, ports }: NodeLocations): string {
  const listenersAt = (name: string): string =>
    Object.entries({
      SASL_SSL: ports.clients,
      INTERNAL: ports.internal,
      CONTROLLER: ports.controller,
    })
      .map(([listener, port]) => `${listener}://${addressText({ host: name, port })}`)
      .join();
  return `# 'naru start --secure' reads this file. You can edit its Kafka properties.
# Keep the next line. Naru uses it to adjust the paths below in a copy of this directory.
${ORIGINAL_PATH_PREFIX}${directory}
process.roles=broker,controller
node.id=1
log.dirs=${escapePropertyValue(dataDir)}

# Clients connect to SASL_SSL. Brokers and controllers authenticate each other with mutual TLS.
listeners=${listenersAt(host === undefined ? "localhost" : "")}
advertised.listeners=${listenersAt(host ?? "localhost")}
listener.security.protocol.map=SASL_SSL:SASL_SSL,INTERNAL:SSL,CONTROLLER:SSL
inter.broker.listener.name=INTERNAL
controller.listener.names=CONTROLLER
controller.quorum.bootstrap.servers=localhost:${ports.controller}

ssl.keystore.type=PEM
ssl.keystore.location=${escapePropertyValue(`${directory}/server.pem`)}
ssl.truststore.type=PEM
ssl.truststore.location=${escapePropertyValue(`${directory}/ca.crt`)}
listener.name.internal.ssl.client.auth=required
listener.name.controller.ssl.client.auth=required

# Users are stored in the data directory. See 'naru user' and 'naru acl'.
sasl.enabled.mechanisms=SCRAM-SHA-512
listener.name.sasl_ssl.scram-sha-512.sasl.jaas.config=\\
  org.apache.kafka.common.security.scram.ScramLoginModule required;
authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer
super.users=User:admin;User:CN=naru

# Audit log of authentications, denied requests and changes, in JSON Lines format:
#naru.audit.file=naru-audit.jsonl

# A single-node Apache Kafka needs these until its internal topics exist. A cluster does not.
#offsets.topic.replication.factor=1
#transaction.state.log.replication.factor=1
#transaction.state.log.min.isr=1
#share.coordinator.state.topic.replication.factor=1
#share.coordinator.state.topic.min.isr=1
`;
}
