import type { BrokerAddress } from "@naru/connection";
import { ConfigError, wrongValue } from "@naru/config";

/** Reads `host:port` addresses, by comma or as a list; an IPv6 host stands in brackets. */
export function parseBootstrapServers(servers: string | readonly string[]): BrokerAddress[] {
  const words = (typeof servers === "string" ? servers.split(",") : servers)
    .map((word) => word.trim())
    .filter((word) => word !== "");
  if (words.length === 0) throw wrong("");
  return words.map((word) => {
    const colon = word.lastIndexOf(":");
    // As in Java, ":9092" is this machine.
    const host = word.slice(0, colon).replace(/^\[(.*)\]$/, "$1") || "localhost";
    const port = Number(word.slice(colon + 1));
    if (colon < 0 || !Number.isInteger(port) || port < 1 || port > 65_535) {
      throw wrong(word);
    }
    return { host, port };
  });
}

function wrong(word: string): ConfigError {
  return new ConfigError([
    wrongValue({
      key: "bootstrap.servers",
      value: word,
      rule: "host:port, such as localhost:9092",
    }),
  ]);
}
