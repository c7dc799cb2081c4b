import { startBroker, type Broker, type BrokerOptions, type TestSecurity } from "@naru/broker";
import { Kafka, type Admin } from "@naru/client";
import { silentLogger, type Logger } from "@naru/runtime";
import { simulatedRuntime, type SimulatedRuntime } from "@naru/runtime/simulated";
import { RawSession } from "@naru/harness/security/raw-session";

/** A broker with logins in a simulated world. Its topics `orders-a` and `secret` exist. */
export interface SecuredWorld {
  readonly sim: SimulatedRuntime;
  readonly broker: Broker;
  /** Of a superuser. */
  readonly admin: Admin;
  /** Warnings and errors of the broker. */
  readonly lines: string[];
  /** A connection that is logged in as this user by PLAIN; without a name not at all. */
  readonly talk: (user?: string) => Promise<RawSession>;
  /** A whole client; without a name of a superuser. */
  readonly client: (user?: string) => Kafka;
}

export const passwords = { alice: "wonderland", bob: "builder" } as const;

/** A logger that keeps warnings and errors. */
export function loggerInto(lines: string[]): Logger {
  const keep = (line: string): void => void lines.push(line);
  return { ...silentLogger, warn: keep, error: keep };
}

/** Runs a script in such a world, and lets its time pass. */
export function inSecuredWorld(
  { acls, config = {} }: Pick<TestSecurity, "acls"> & Pick<BrokerOptions, "config">,
  script: (world: SecuredWorld) => Promise<void>,
): Promise<void> {
  const sim = simulatedRuntime({ seed: 16 });
  return sim.run(async () => {
    const lines: string[] = [];
    await using broker = await startBroker({
      runtime: sim,
      host: "localhost",
      logger: loggerInto(lines),
      security: { users: passwords, acls },
      config: {
        "log.retention.ms": -1,
        "offsets.topic.num.partitions": 1,
        "transaction.state.log.num.partitions": 1,
        ...config,
      },
    });
    const client = (user?: string): Kafka =>
      new Kafka({ ...broker.clientOptions(user), runtime: sim, logger: silentLogger });
    const talk = async (user?: string): Promise<RawSession> => {
      const opened = await RawSession.open(sim.network, broker.bootstrapServers);
      if (user !== undefined) await opened.plain(user, broker.clientOptions(user).sasl!.password);
      return opened;
    };
    await using kafka = client();
    const admin = kafka.admin();
    for (const name of ["orders-a", "secret"]) await admin.createTopic({ name });
    await script({ sim, broker, admin, lines, talk, client });
  });
}
