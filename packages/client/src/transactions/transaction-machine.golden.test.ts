// Goal: specify the transactional producer's state machine as readable scripts.
// Method: the lines above "----" are inputs from the application, the sender and the coordinators.
// The lines below are the resulting requests and states. UPDATE_GOLDEN=1 rewrites the results.
import assert from "node:assert/strict";
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { test } from "node:test";
import { ProtocolError, TimeoutError, type ErrorName } from "@naru/protocol";
import { TransactionMachine, type TransactionRequest } from "./transaction-machine.ts";

const directory = new URL("./testdata/", import.meta.url);
const group = { groupId: "g", memberId: "m", generationId: 3, groupInstanceId: null };

/** Drives one producer's state machine. Each request stays in flight until the script responds. */
class Conversation {
  readonly received: string[] = [];
  readonly #machine = new TransactionMachine("t");
  #pendingRequest: TransactionRequest | undefined;
  #last = "";

  /**
   * Runs a command such as `answer 7/0 version=2`, `answer PRODUCER_FENCED` or `write orders-0`.
   */
  perform(line: string): void {
    const [name = "", arg = "", more = ""] = line.split(" ");
    const act = this.#actions[name];
    assert.ok(act !== undefined, `no command is called ${name}`);
    try {
      act(arg, more);
    } catch (error) {
      this.received.push(`  refused: ${(error as Error).message}`);
    }
    this.#note();
  }

  readonly #actions: Readonly<Record<string, (word: string, more: string) => void>> = {
    initialize: () => this.#machine.initialize(),
    begin: () => this.#machine.begin(),
    write: (partition) => {
      const mayWrite = this.#machine.mayWrite({ topic: partition, partition: 0 });
      this.received.push(`  ${partition} ${mayWrite ? "may be written to" : "waits"}`);
    },
    offsets: () => this.#machine.commitOffsets({ group, offsets: [] }),
    fail: (code) => this.#machine.fail(new ProtocolError(code as ErrorName)),
    "batch-fails": (code) => this.#machine.failSequenced(new ProtocolError(code as ErrorName)),
    commit: () => this.#machine.commit(),
    abort: () => this.#machine.abort(),
    answer: (arg, more) => {
      const request = this.#pendingRequest!;
      this.#pendingRequest = undefined;
      this.#machine.onResponse(request, resultOf(arg, more));
    },
  };

  #note(): void {
    const { state, identity } = this.#machine;
    const name = identity === undefined ? "" : ` ${identity.producerId}/${identity.producerEpoch}`;
    const now = `${state}${name}`;
    if (now !== this.#last) this.received.push(now);
    this.#last = now;
    if (this.#pendingRequest !== undefined) return;
    this.#pendingRequest = this.#machine.next();
    if (this.#pendingRequest !== undefined)
      this.received.push(`  -> ${described(this.#pendingRequest)}`);
  }
}

function resultOf(arg: string, more: string): Parameters<TransactionMachine["onResponse"]>[1] {
  const [producerId, producerEpoch] = arg.split("/").map(Number);
  if (arg === "NONE") return {};
  if (arg === "nothing") return { error: new TimeoutError("no answer within 60000 ms.") };
  if (producerEpoch === undefined) return { error: new ProtocolError(arg as ErrorName) };
  return {
    identity: { producerId: producerId!, producerEpoch },
    isVersion2: more === "version=2",
  };
}

function described(request: TransactionRequest): string {
  if (request.api === "EndTxn") return `EndTxn ${request.isCommit ? "commit" : "abort"}`;
  if (request.api !== "AddPartitionsToTxn") return request.api;
  return `${request.api} ${request.partitions.map(({ topic }) => topic).join(" ")}`;
}

function replayed(text: string): string {
  const conversation = new Conversation();
  const blocks = text
    .trim()
    .split(/\n{2,}/)
    .map((block) => {
      const [commands = ""] = block.split("\n----");
      for (const line of commands.split("\n"))
        if (!line.startsWith("#")) conversation.perform(line);
      return `${commands}\n----\n${conversation.received.splice(0).join("\n")}`.trimEnd();
    });
  return `${blocks.join("\n\n")}\n`;
}

for (const file of readdirSync(directory).toSorted()) {
  test(`a producer's transactions: ${file.replace(".txt", "").replaceAll("-", " ")}`, () => {
    const path = new URL(file, directory);
    const text = readFileSync(path, "utf8");
    const found = replayed(text);
    if (process.env["UPDATE_GOLDEN"] === "1") writeFileSync(path, found);
    else assert.equal(found, text);
  });
}
