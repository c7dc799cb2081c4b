import type { WriteSettings } from "@naru/client/parts";
import { compressionTypeOf } from "@naru/protocol";
import type { ProducerBatch } from "../../types/index.js";
import { asBuffer } from "../as-buffer.ts";
import { numberOf } from "../cluster/cluster-options.ts";
import { customCodec } from "../compression-codecs.ts";
import { check } from "../errors/check.ts";
import { protocolError } from "../errors/translate.ts";

/** Bounds the cache, because an application may compute a new `timeout` for each send. */
const CACHE_SIZE_MAX = 16;

/** Returns the same `WriteSettings` for sends with equal options, so they can share batches. */
export class WriteSettingsCache {
  readonly #entries: (WriteSettings & { readonly codec: unknown })[] = [];

  of(options: ProducerBatch): WriteSettings {
    const acks = numberOf(options.acks, -1);
    const timeoutMs = numberOf(options.timeout, 30_000);
    const type = options.compression ?? 0;
    const compression = compressionTypeOf(type);
    const codec = customCodec(type);

    const cached = this.#entries.find(
      (each) =>
        each.acks === acks &&
        each.timeoutMs === timeoutMs &&
        each.compression === compression &&
        each.codec === codec,
    );
    if (cached !== undefined) return cached;

    if (acks !== -1 && acks !== 0 && acks !== 1) throw protocolError("INVALID_REQUIRED_ACKS");
    check(compression, `Invalid compression ${type}, expected one of CompressionTypes`);

    const compress =
      codec && (async (records: Uint8Array) => codec().compress({ buffer: asBuffer(records) }));
    if (this.#entries.unshift({ acks, timeoutMs, compression, codec, compress }) > CACHE_SIZE_MAX)
      this.#entries.pop();
    return this.#entries[0]!;
  }
}
