import { abortable } from "@naru/client/parts";

/** Yields the items until the signal aborts. An abort also interrupts a pending read. */
export async function* untilStopped<T>(
  items: AsyncIterable<T>,
  stop: AbortSignal,
): AsyncGenerator<T, void, void> {
  const iterator = items[Symbol.asyncIterator]();
  try {
    for (;;) {
      // Racing each item against one long-lived promise would retain all of them.
      const next = await abortable({ signal: stop }, () => iterator.next());
      if (next.done === true) return;
      yield next.value;
    }
  } catch (error) {
    if (error !== stop.reason) throw error;
  }
}
