import { WarmTools } from "./warm-tools.ts";

/** A JVM that runs JavaClient.java. */
export class JavaClient implements AsyncDisposable {
  readonly #jvm = new WarmTools("JavaClient.java");

  get pid(): number {
    return this.#jvm.pid;
  }

  /** Runs a load and returns its figures. */
  async run<Figures>(
    load: "keyed" | "network" | "idle" | "close",
    { bootstrap, topic }: { readonly bootstrap: string; readonly topic: string },
    ...numbers: number[]
  ): Promise<Figures> {
    const output = await this.#jvm.run(load, [bootstrap, topic, ...numbers.map(String)]);
    return JSON.parse(output.split("\n").at(-1)!) as Figures;
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.#jvm.close();
  }
}
