/**
 * Runs group members with @platformatic/kafka. `member-program.ts` defines the input and output.
 */
import { Consumer } from "@platformatic/kafka";
import { untilStdinCloses, optionsOf, EventPrinter } from "./member-program.ts";

const options = optionsOf(process.argv.slice(2));
const POLL_MS = 20;
const RETRY_MS = 200;

/** A group member that replaces its consumer after a fatal error. */
class Member {
  readonly #printer: EventPrinter;
  #consumer: Consumer | undefined;
  /** Ends the stream if the consumer has lost its member ID. */
  #checkMembership = (): void => {};
  #isStopped = false;
  #isRebalancing = false;

  constructor(printer: EventPrinter) {
    this.#printer = printer;
    setInterval(() => this.#poll(), POLL_MS);
  }

  async run(): Promise<void> {
    while (!this.#isStopped) {
      const consumer = newConsumer();
      this.#consumer = consumer;
      try {
        await this.#consume(consumer);
      } catch (error) {
        this.#printer.printError(error);
      }
      // A failed consumer keeps its old assignments.
      this.#consumer = undefined;
      this.#printer.setAssignment([]);
      await consumer.close(true).catch(() => undefined);
      if (!this.#isStopped) await new Promise((resolve) => setTimeout(resolve, RETRY_MS));
    }
  }

  async stop(): Promise<void> {
    this.#isStopped = true;
    await this.#consumer?.close(true);
    this.#consumer = undefined;
    this.#printer.setAssignment([]);
  }

  /** Polls the assignment, because the library emits no event for it with the consumer protocol. */
  #poll(): void {
    this.#checkMembership();
    if (this.#isRebalancing || this.#consumer === undefined) return;
    this.#printer.setAssignment(this.#consumer.assignments?.[0]?.partitions ?? []);
  }

  async #consume(consumer: Consumer): Promise<void> {
    if (options.protocol === "classic") {
      consumer.on("consumer:group:rebalance", () => {
        this.#isRebalancing = true;
        this.#printer.setAssignment([]);
      });
      consumer.on("consumer:group:join", () => {
        this.#isRebalancing = false;
      });
    }
    const stream = await consumer.consume({
      topics: [options.topic],
      mode: "committed",
      fallbackMode: "earliest",
      autocommit: false,
      maxWaitTime: 200,
    });
    // After the broker removes a member, the library would keep using the old epoch forever.
    consumer.on("consumer:heartbeat:error", ({ error }) => {
      const isUnknownMember = JSON.stringify(error, Object.getOwnPropertyNames(error)).includes(
        "UNKNOWN_MEMBER",
      );
      if (isUnknownMember) stream.destroy(error);
    });
    // After UNKNOWN_MEMBER_ID, the library commits with a null member ID. Brokers close the
    // connection on that malformed request, so the rejoin on the same connection fails too.
    const { memberId } = consumer;
    this.#checkMembership = () => {
      if (consumer.memberId !== memberId) stream.destroy(new Error("The member was removed."));
    };
    consumer.on("error", (error: Error) => stream.destroy(error));
    for await (const message of stream) {
      this.#poll();
      if (stream.destroyed) break;
      const { partition } = message;
      const offset = Number(message.offset) + 1;
      this.#printer.print({ event: "records", partition, offsets: [offset - 1] });
      void Promise.resolve(message.commit()).then(
        () => this.#printer.print({ event: "committed", partition, offset }),
        (error: unknown) => this.#printer.printError(error),
      );
    }
  }
}

function newConsumer(): Consumer {
  const base = {
    clientId: options.name,
    groupId: options.group,
    bootstrapBrokers: [options.bootstrap],
    rebalanceTimeout: 60_000,
  };
  if (options.protocol === "consumer") {
    const groupRemoteAssignor = options.assignor;
    return new Consumer({ ...base, groupProtocol: "consumer", groupRemoteAssignor });
  }
  return new Consumer({
    ...base,
    sessionTimeout: options.sessionMs,
    heartbeatInterval: options.heartbeatMs,
    protocols: [{ name: options.assignor, version: 1 }],
  });
}

const members = Array.from(
  { length: options.members },
  (_, index) => new Member(new EventPrinter(`${options.name}-${index}`)),
);
for (const member of members) void member.run();
await untilStdinCloses();
await Promise.all(members.map((member) => member.stop()));
process.exit(0);
