import { families, labels, type Family, type Sample } from "./prometheus-text.ts";

/** The certificates in use, by listener name. */
type Certificates = ReadonlyMap<string, { readonly server: { readonly validToMs: number } }>;

/** Reports when the certificates of Naru and of a combined node's Kafka controller expire. */
export class CertificateMetrics {
  readonly processes = new Map<"naru" | "kafka", Certificates>();

  families(): Family[] {
    return families("naru_certificate_", {
      expiry_timestamp_seconds: [
        "Unix time at which the certificate that a process has loaded for a listener expires.",
        () => this.#samples(),
      ],
    });
  }

  *#samples(): Iterable<Sample> {
    for (const [name, certificates] of this.processes) {
      for (const [listener, { server }] of certificates)
        yield [labels({ listener, process: name }), server.validToMs / 1_000];
    }
  }
}
