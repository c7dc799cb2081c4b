import type { AuthenticationReport } from "../network/listener-security.ts";
import type { SocketServer } from "../network/socket-server.ts";
import { families, labels, type Family, type Sample } from "./prometheus-text.ts";

/** Counts the connections and authentications of each listener. */
export class ListenerMetrics {
  readonly servers: SocketServer[] = [];
  readonly #successful = new Map<string, number>();
  readonly #failed = new Map<string, number>();

  recordAuthentication({ listenerName, failure }: AuthenticationReport): void {
    const counts = failure === undefined ? this.#successful : this.#failed;
    counts.set(listenerName, (counts.get(listenerName) ?? 0) + 1);
  }

  families(): Family[] {
    const perListener =
      (valueOf: (name: string, server: SocketServer) => number | undefined) => () =>
        this.servers.flatMap((server) =>
          server.endpoints.map(({ name }): Sample => [
            labels({ listener: name }),
            valueOf(name, server) ?? 0,
          ]),
        );

    return families("kafka_server_socket_server_metrics_", {
      connection_count: [
        "Open connections.",
        perListener((name, server) => server.connectionCount(name)),
      ],
      successful_authentication_total: [
        "Successful authentications.",
        perListener((name) => this.#successful.get(name)),
      ],
      failed_authentication_total: [
        "Failed authentications.",
        perListener((name) => this.#failed.get(name)),
      ],
    });
  }
}
