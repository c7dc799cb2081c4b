import assert from "node:assert/strict";
import { Readable } from "node:stream";
import { createInterface } from "node:readline";
import type {
  QueryTypes,
  Search,
  SearchEvent,
  ShownRecord,
} from "../../../packages/console/src/api.ts";

/** One page of search results. */
export interface SearchPage extends Pick<Search, "rest"> {
  readonly records: readonly ShownRecord[];
  readonly values: readonly (string | undefined)[];
  /** Warnings and the error, one per line. */
  readonly text: string;
}

/** An HTTP client that sends the same requests as the console's page. */
export class ConsoleClient {
  readonly url: string;
  readonly #headers: Record<string, string>;

  constructor(url: string) {
    this.url = url;
    this.#headers = { "x-naru-console": "1", origin: url };
  }

  async logIn(user: string, password: string): Promise<this> {
    const response = await this.post("logIn", { user, password });
    assert.equal(response.status, 200);
    this.#headers["authorization"] = `Bearer ${String(await response.json())}`;
    return this;
  }

  get(path: string): Promise<Response> {
    return fetch(this.url + path, { headers: this.#headers });
  }

  post(name: string, body: object, signal: AbortSignal | null = null): Promise<Response> {
    return fetch(`${this.url}/api/${name}`, {
      method: "POST",
      headers: this.#headers,
      body: JSON.stringify(body),
      signal,
    });
  }

  async query<Name extends keyof QueryTypes>(
    name: Name,
    input: Partial<QueryTypes[Name][0]> = {},
  ): Promise<QueryTypes[Name][1]> {
    const response = await this.get(
      `/api/${name}?${new URLSearchParams(input as Record<string, string>).toString()}`,
    );
    const text = await response.text();
    assert.ok(response.ok, text);
    return JSON.parse(text);
  }

  async search(search: Partial<Search>): Promise<SearchPage> {
    const events: SearchEvent[] = [];
    for await (const line of createInterface(
      Readable.from((await this.post("records", search)).body!),
    ))
      events.push(JSON.parse(line));
    const records = events.flatMap((event) => event.records ?? []);
    return {
      records,
      values: records.map(({ value }) => value?.text),
      text: events.flatMap(({ warning, error }) => warning ?? error ?? []).join("\n"),
      rest: events.at(-1)?.rest ?? [],
    };
  }
}
