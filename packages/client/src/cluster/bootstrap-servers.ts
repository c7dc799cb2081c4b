import type { BrokerAddress } from "@naru/connection";
import { ConfigError, wrongValue } from "@naru/config";

/** Quotes, and separators other than the comma. */
const NOT_IN_HOST = /[\s"';/，]/;

/**
 * Parses `host:port` addresses from a comma-separated string or an array. An IPv6 host is written
 * in brackets.
 */
export function parseBootstrapServers(servers: string | readonly string[]): BrokerAddress[] {
  const entries = (typeof servers === "string" ? servers.split(",") : servers)
    .map((entry) => entry.trim())
    .filter((entry) => entry !== "");
  if (entries.length === 0) throw invalidAddress("");

  return entries.map((entry) => {
    // As in Java, a listener prefix such as PLAINTEXT:// is dropped and selects no protocol.
    const address = entry.replace(/^[\w%.-]*:\/\//, "");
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
      throw invalidAddress(entry);
    }

    return { host, port };
  });
}

function invalidAddress(entry: string): ConfigError {
  return new ConfigError([
    wrongValue({
      key: "bootstrap.servers",
      value: entry,
      rule: "host:port, such as localhost:9092",
    }),
  ]);
}
