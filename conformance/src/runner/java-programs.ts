// Paths of the Java programs that call Apache Kafka's own classes.
import * as path from "node:path";

const directory = path.join(import.meta.dirname, "../../programs/java");

/** Writes transactions with the Java producer. */
export const transactionsFile = path.join(directory, "Transactions.java");
/** Evaluates the broker's consumer group rules. */
export const groupRulesFile = path.join(directory, "GroupRules.java");
/** Partitions keys with the Java producer's partitioner. */
export const partitionsFile = path.join(directory, "Partitions.java");
/** Runs the Java consumer's assignors. */
export const clientAssignorsFile = path.join(directory, "ClientAssignors.java");
/** Lists the exception class of each error code. */
export const exceptionsFile = path.join(directory, "Exceptions.java");
/** Runs the group members of the network-faults suite. */
export const handoverFile = path.join(directory, "Handover.java");
