import { headerFamilies, type HeaderFamily } from "./header-families.ts";

type Headers = readonly (readonly [name: string, value: Buffer | null])[];

interface Origin {
  readonly topic: string;
  readonly partition: number | undefined;
  readonly offset: number | undefined;
  readonly groupId: string | undefined;
}

/** Reads the headers of a dead letter, whichever framework wrote them. */
export class DeadLetterHeaders {
  readonly family: HeaderFamily;
  readonly #headers: Headers;

  constructor(headers: Headers) {
    this.#headers = headers;
    this.family =
      headerFamilies.find(({ names }) => this.#indexOf(names.topic) >= 0) ??
      headerFamilies.find(({ names }) => headers.some(([name]) => names.errors.includes(name))) ??
      headerFamilies[0];
  }

  /** The position of the original record, before its first failure. */
  get origin(): Origin | undefined {
    const { names, numberIn } = this.family;
    // A record that was dead-lettered repeatedly has several origins. The first is the original.
    const topic = this.#first(names.topic)?.toString();
    if (topic === undefined) return undefined;
    const readNumber = (name: string): number | undefined => {
      const value = this.#first(name);
      return value === undefined ? undefined : numberIn(value);
    };
    return {
      topic,
      partition: readNumber(names.partition),
      offset: readNumber(names.offset),
      groupId: this.#first(names.groupId)?.toString(),
    };
  }

  /** The class names of the last error: the cause first, then its wrappers. */
  get errorNames(): string[] {
    // Kafka Streams writes "class: message" in this header.
    return this.family.names.errors.flatMap((header) => this.#last(header)?.split(": ", 1) ?? []);
  }

  /** The last error. */
  get failure(): { name: string; message: string; stack: string | undefined } | undefined {
    const { names } = this.family;
    const [name] = this.errorNames;
    const message = this.#last(names.message);
    if (name === undefined && message === undefined) return undefined;
    return { name: name ?? "Error", message: message ?? "", stack: this.#last(names.stack) };
  }

  #first(header: string | undefined): Buffer | undefined {
    const index = this.#indexOf(header);
    return index < 0 ? undefined : (this.#headers[index]![1] ?? undefined);
  }

  /** V8 has no fast `findIndex` for a consumed record's headers, which are a subclass of Array. */
  #indexOf(header: string | undefined): number {
    const headers = this.#headers;
    for (let index = 0; index < headers.length; index += 1)
      if (headers[index]![0] === header) return index;
    return -1;
  }

  #last(header: string | undefined): string | undefined {
    return this.#headers.findLast(([name]) => name === header)?.[1]?.toString();
  }
}
