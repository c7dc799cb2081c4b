import { BUFFERED_CHANGE_HEADERS } from "../bytes/buffered-change.ts";
import { int64, type Bytes } from "../bytes/bytes.ts";
import type { Windowed } from "../bytes/windowed-serdes.ts";
import type { Write } from "./storage.ts";
import { Store } from "./store.ts";

/** The buffer of `suppress`. Row keys start with the window end, so they sort in closing order. */
export class SuppressStore extends Store {
  /** As in Java, the changelog is written only on flush, regardless of the cache size. */
  protected override readonly isCached = true;

  override rowKey(key: Windowed<unknown>): Bytes {
    return int64(key.window.end) + this.keys.encode(key);
  }

  override keyOf(rowKey: Bytes): unknown {
    return this.keys.decode(rowKey.slice(8));
  }

  protected override fromChangelogKey(key: Bytes): Bytes {
    return this.rowKey(this.keys.decode(key) as Windowed<unknown>);
  }

  protected override log({ key, value }: Write): void {
    this.send(key.slice(8), value, undefined, value === null ? undefined : BUFFERED_CHANGE_HEADERS);
  }
}
