// Runs the example's sink until SIGTERM. Arguments: DATABASE_URL BOOTSTRAP_SERVERS NAME.
import { Kafka } from "@naru/client";
import { KafkaListeners } from "@naru/listener";
import {
  connect,
  products,
  sinkOptions,
  writeTo,
} from "../../../../examples/postgres-sink/src/sink.ts";

const [url, bootstrapServers, name] = process.argv.slice(2) as [string, string, string];
// The suite delays a statement for as long as a replacement takes to catch up.
const pool = connect(`${url}?application_name=${name}&statement_timeout=0`);
const kafka = new Kafka({ bootstrapServers, clientId: name });
const listeners = new KafkaListeners(kafka);

const consumer = {
  heartbeatIntervalMs: 250,
  // A static member replaces its killed predecessor without waiting for the session timeout.
  groupInstanceId: /^(static-\w+)-/.exec(name)?.[1],
};
const pause = (): void => sink.pauseFor(1_000);
const sink = listeners.listen(products, { ...sinkOptions, consumer }, writeTo(pool, pause));

process.once("SIGTERM", () => {
  void listeners.close().then(() => Promise.all([kafka.close(), pool.end()]));
});
await listeners.start();
