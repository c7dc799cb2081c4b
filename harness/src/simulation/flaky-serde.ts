import type { Serde } from "@naru/client";

/** An asynchronous text serde whose calls fail temporarily while `isDown` returns true. */
export function flakySerde(isDown: (text: string) => boolean): Serde<string> {
  const convert = async (text: string): Promise<string> => {
    if (isDown(text))
      throw Object.assign(new Error("the registry returned 503"), { retriable: true });
    return text;
  };
  return { async: true, serialize: convert, deserialize: (bytes) => convert(String(bytes)) };
}

/** Returns true for the first `count` calls with this text. */
export function failFirstCalls(text: string, count: number): (text: string) => boolean {
  let left = count;
  return (each) => each === text && (left -= 1) >= 0;
}
