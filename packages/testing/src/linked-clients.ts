import { testHooksChannel, type TestHooks } from "@naru/client/parts";

const LOOPBACK = /^(localhost|127\.0\.0\.1|::1)$/;

type HooksMessage = Parameters<typeof testHooksChannel.publish>[0];

/** Naru's clients in this process that connect to the brokers of a test. */
export class LinkedClients {
  readonly #ports: readonly number[];
  readonly #clients = new Set<TestHooks>();

  constructor(ports: readonly number[]) {
    this.#ports = ports;
    testHooksChannel.subscribe(this.#onClientCreated);
  }

  /** Makes the clients commit the offsets of the records that they have processed. */
  requestCommits(): void {
    for (const { committers } of this.#clients) for (const commit of committers) commit();
  }

  /** Stops the clients' `close` methods from waiting for the brokers. */
  onBrokersClosed(): void {
    testHooksChannel.unsubscribe(this.#onClientCreated);
    for (const client of this.#clients) client.brokerClosed();
    this.#clients.clear();
  }

  readonly #onClientCreated = ({ addresses, hooks }: HooksMessage): void => {
    if (addresses.some(({ host, port }) => LOOPBACK.test(host) && this.#ports.includes(port)))
      this.#clients.add(hooks);
  };
}
