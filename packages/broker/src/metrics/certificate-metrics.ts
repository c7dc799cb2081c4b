import type { TlsServer } from "@naru/runtime";
import { families, labels, type Family, type Sample } from "./prometheus-text.ts";

/** The certificates in use, by listener name. */
type Certificates = ReadonlyMap<
  string,
  { readonly server: Pick<TlsServer, "validToMs" | "issuers"> }
>;

/** Reports when the certificates of Naru and of a combined node's Kafka controller expire. */
export class CertificateMetrics {
  readonly processes = new Map<"naru" | "kafka", Certificates>();

  families(): Family[] {
    return families("naru_certificate_", {
      expiry_timestamp_seconds: [
        "Unix time at which the certificate that a process has loaded for a listener expires.",
        () => this.#samples(),
      ],
      chain_expiry_timestamp_seconds: [
        "Unix time at which a CA certificate in the chain of a listener expires.",
        () => this.#chainSamples(),
      ],
    });
  }

  *#chainSamples(): Iterable<Sample> {
    for (const [name, certificates] of this.processes) {
      for (const [listener, { server }] of certificates) {
        // A cross-signed CA can appear twice, so the subject alone is not unique.
        yield* (server.issuers ?? []).map(({ subject, validToMs }, index): Sample => [
          labels({ listener, process: name, subject, position: String(index + 1) }),
          validToMs / 1_000,
        ]);
      }
    }
  }

  *#samples(): Iterable<Sample> {
    for (const [name, certificates] of this.processes) {
      for (const [listener, { server }] of certificates)
        yield [labels({ listener, process: name }), server.validToMs / 1_000];
    }
  }
}
