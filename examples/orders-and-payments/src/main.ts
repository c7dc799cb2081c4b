/**
 * Orders and payments: each paid order is shipped exactly once.
 *
 * An order waits for its payment in retry topics, and goes to the dead-letter topic if the payment
 * does not arrive in time. Orders that are paid later are redriven and shipped. Two instances of
 * shipping.ts share the work, and are killed during processing.
 *
 *   npm start                                        with an embedded broker
 *   npm start -- --bootstrap-server HOST:PORT        with an existing broker
 *   npm start -- ship --bootstrap-server HOST:PORT   one more instance, which you can kill
 *
 *   --orders N (default 600)                         --kills N (default 4)
 *   --session-timeout-ms N (default 6000, the minimum that brokers allow by default)
 *
 * Runs for about 30 seconds. Prints each kill and the number of dead-lettered orders, and confirms
 * that each paid order was shipped once. Exits with code 1 if a shipment is missing or duplicated.
 */
import { parseArgs } from "node:util";
import { startBroker } from "naru/broker";
import { Kafka } from "naru";
import { Customers } from "./customers.ts";
import { Instances } from "./instances.ts";
import { startShipping, type ShippingOptions } from "./shipping.ts";
import { createTopics } from "./topics.ts";
import { Warehouse } from "./warehouse.ts";

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    "bootstrap-server": { type: "string" },
    "session-timeout-ms": { type: "string", default: "6000" },
    orders: { type: "string", default: "600" },
    kills: { type: "string", default: "4" },
  },
});

/** Short timeouts for the embedded broker, so that killed instances are replaced quickly. */
const shortTimeouts = {
  "group.initial.rebalance.delay.ms": 0,
  "group.min.session.timeout.ms": 500,
  "transaction.abort.timed.out.transaction.cleanup.interval.ms": 500,
};

async function main(): Promise<void> {
  const externalServers = values["bootstrap-server"];
  await using broker =
    externalServers === undefined
      ? await startBroker({ memory: true, config: shortTimeouts })
      : undefined;
  const sessionTimeoutMs = Number(values["session-timeout-ms"]);
  const options = {
    bootstrapServers: externalServers ?? broker!.bootstrapServers,
    sessionTimeoutMs,
  };
  if (positionals[0] === "ship") await ship(options);
  else await sellAndShip(options);
}

/** Runs one instance until SIGINT or SIGTERM. */
async function ship(options: ShippingOptions): Promise<void> {
  await using _kafka = await startShipping(options);
  await new Promise<void>((resolve) => {
    for (const signal of ["SIGINT", "SIGTERM"]) process.on(signal, () => resolve());
  });
}

async function sellAndShip(options: ShippingOptions): Promise<void> {
  await using kafka = new Kafka({ bootstrapServers: options.bootstrapServers });
  await createTopics(kafka);
  const customers = new Customers(kafka, Number(values.orders));
  const warehouse = new Warehouse(kafka);
  {
    await using instances = new Instances(2, options);
    await Promise.all([customers.order(), instances.killSome(Number(values.kills))]);
    await warehouse.until(customers.orders.size);
    console.log(`${await warehouse.deadCount()} orders were given up: nobody had paid them`);

    const late = customers.which("late");
    await customers.pay(late);
    console.log(`${late.length} of them are paid after all`);
    await warehouse.shipLate(customers.which("at once", "soon", "late"));
  }
  report(customers, await warehouse.shipments());
}

function report(customers: Customers, shipments: ReadonlyMap<string, number>): void {
  const paid = customers.which("at once", "soon", "late");
  const wrong = [...customers.orders.keys()].filter((id) => {
    return (shipments.get(id) ?? 0) !== (paid.includes(id) ? 1 : 0);
  });
  for (const id of wrong) {
    console.error(
      `${id}, paid ${customers.orders.get(id)}: shipped ${shipments.get(id) ?? 0} times`,
    );
  }
  if (wrong.length > 0) process.exitCode = 1;
  else console.log(`Each of ${paid.length} paid orders was shipped once.`);
}

await main();
