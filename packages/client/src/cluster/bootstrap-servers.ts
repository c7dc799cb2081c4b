import type { BrokerAddress } from "@naru/connection";
import { ConfigError, wrongValue } from "@naru/config";

/** Quotes, and separators other than the comma. */
const NOT_IN_HOST = /[\s"';/，]/;

/**
 * Parses `host:port` addresses from a comma-separated string or an array. An IPv6 host is written
 * in brackets.
 */
export function parseBootstrapServers(servers: string | readonly string[]): BrokerAddress[] {
  const words = (typeof servers === "string" ? servers.split(",") : servers)
    .map((word) => word.trim())
    .filter((word) => word !== "");
  if (words.length === 0) throw invalidAddress("");
  return words.map((word) => {
    // As in Java, a listener prefix such as PLAINTEXT:// is dropped and selects no protocol.
    const address = word.replace(/^[\w%.-]*:\/\//, "");
    const colon = address.lastIndexOf(":");
    // As in Java, ":9092" means localhost.
    const host = address.slice(0, colon).replace(/^\[(.*)\]$/, "$1") || "localhost";
    const port = Number(address.slice(colon + 1));
    if (
      colon < 0 ||
      NOT_IN_HOST.test(host) ||
      !Number.isInteger(port) ||
      port < 1 ||
      port > 65_535
    ) {
      throw invalidAddress(word);
    }
    return { host, port };
  });
}

function invalidAddress(word: string): ConfigError {
  return new ConfigError([
    wrongValue({
      key: "bootstrap.servers",
      value: word,
      rule: "host:port, such as localhost:9092",
    }),
  ]);
}
