import { apacheKafka } from "@naru/harness/prerequisites";
import { WireConnection } from "@naru/harness/wire/connection";
import { BothTools } from "./parity/both-tools.ts";
import { makeTransactions } from "./parity/open-transactions.ts";
import { compareTransactions } from "./parity/transactions.ts";
import { bothTargets, type Suite } from "../runner/suite.ts";

const settings = {
  // Disabling verification lets the test create a hanging transaction.
  "transaction.partition.verification.enable": "false",
  "transaction.state.log.num.partitions": "1",
};

/** Checks that bin/kafka-transactions.sh is a drop-in replacement for Kafka's tool. */
export const transactionsToolParity: Suite = {
  name: "transactions-tool-parity",
  about: "kafka-transactions.sh prints the same output as Kafka's tool",
  targets: bothTargets,
  needs: [apacheKafka],
  limitMs: 240_000,
  async run({ target, check }) {
    await using broker = await target.start({ settings });
    using connection = await WireConnection.open(broker);
    using both = new BothTools(broker);
    await check("setup creates a hanging, an open and a completed transaction", () =>
      makeTransactions(connection),
    );
    await compareTransactions(both, check);
  },
};
