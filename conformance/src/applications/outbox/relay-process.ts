// Runs the example's relay until it is killed. Arguments: DATABASE_URL BOOTSTRAP_SERVERS.
import { Kafka } from "@naru/client";
import { connect } from "../../../../examples/postgres-outbox/src/database.ts";
import { startRelay } from "../../../../examples/postgres-outbox/src/relay.ts";

startRelay(connect(process.argv[2]!), new Kafka({ bootstrapServers: process.argv[3]! }));
