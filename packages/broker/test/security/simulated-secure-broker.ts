import { startBroker, type Broker, type BrokerOptions, type TestSecurity } from "@naru/broker";
import { Kafka, type Admin } from "@naru/client";
import { silentLogger, type Logger } from "@naru/runtime";
import { simulatedRuntime, type SimulatedRuntime } from "@naru/runtime/simulated";
import { RawSession } from "@naru/harness/security/raw-session";

/** A simulated broker with authentication enabled, and the topics `orders-a` and `secret`. */
export interface SecureBrokerFixture {
  readonly sim: SimulatedRuntime;
  readonly broker: Broker;
  /** Authenticated as a superuser. */
  readonly admin: Admin;
  /** Warnings and errors of the broker. */
  readonly lines: string[];
  /**
   * Opens a raw connection that is authenticated as `user` with PLAIN, or unauthenticated if `user`
   * is omitted.
   */
  readonly openSession: (user?: string) => Promise<RawSession>;
  /** Creates a client for `user`, or for a superuser if `user` is omitted. */
  readonly client: (user?: string) => Kafka;
}

export const passwords = { alice: "wonderland", bob: "builder" } as const;

/** Returns a logger that appends warnings and errors to `lines`. */
export function loggerInto(lines: string[]): Logger {
  const appendLine = (line: string): void => void lines.push(line);
  return { ...silentLogger, warn: appendLine, error: appendLine };
}

/** Runs a script against a simulated secure broker, in virtual time. */
export function withSecureBroker(
  { acls, config = {} }: Pick<TestSecurity, "acls"> & Pick<BrokerOptions, "config">,
  script: (fixture: SecureBrokerFixture) => Promise<void>,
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
    const openSession = async (user?: string): Promise<RawSession> => {
      const session = await RawSession.open(sim.network, broker.bootstrapServers);
      if (user !== undefined) await session.plain(user, broker.clientOptions(user).sasl!.password);
      return session;
    };
    await using kafka = client();
    const admin = kafka.admin();
    for (const name of ["orders-a", "secret"]) await admin.createTopic({ name });
    await script({ sim, broker, admin, lines, openSession, client });
  });
}
