import * as path from "node:path";
import { oldestFormat } from "@naru/harness/apache-kafka/server";

/** A data directory written by Apache Kafka, with a text file that lists its contents. */
export interface GoldenDirectory {
  readonly name: string;
  readonly about: string;
  /** Arguments for `kafka-storage format`. */
  readonly format: readonly string[];
  readonly end: "stop" | "kill";
  /** Transaction arguments for Transactions.java. */
  readonly transactions: readonly string[];
}

const completedTransactions = ["commit:5", "abort:3", "commit:2", "abort:1"];

export const goldenDirectories: readonly GoldenDirectory[] = [
  {
    name: "metadata-25-stopped",
    about: "metadata.version 25, stopped cleanly",
    format: oldestFormat,
    end: "stop",
    transactions: completedTransactions,
  },
  {
    name: "metadata-25-killed",
    about: "metadata.version 25, killed with a transaction open",
    format: oldestFormat,
    end: "kill",
    transactions: [...completedTransactions, "open:2"],
  },
  {
    name: "defaults-stopped",
    about: "all that Kafka 4.3 finalizes by itself, stopped cleanly",
    format: [],
    end: "stop",
    transactions: completedTransactions,
  },
];

const goldenRoot = path.join(import.meta.dirname, "..", "..", "golden");

/** Returns the path of the committed directory. */
export function pathOf(directory: GoldenDirectory): string {
  return path.join(goldenRoot, directory.name);
}

/** Returns the path of the file that lists the directory's expected contents. */
export function expectedFileOf(directory: GoldenDirectory): string {
  return path.join(goldenRoot, `${directory.name}.txt`);
}
