import * as fs from "node:fs";
import * as path from "node:path";
import { librariesDirectory } from "@naru/harness/apache-kafka/installation";
import { repository } from "@naru/harness/brokers/naru";
import { output, RunningProcess } from "@naru/harness/processes";

const STEP_LIMIT_MS = 600_000;

/**
 * Runs the Dockerfile's instructions without Docker, with absolute paths relocated under `root`.
 * The host stands in for the base image and for the Java and Apache Kafka images, and the current
 * user stands in for USER.
 */
export class ScriptedImage {
  readonly #root: string;
  readonly #env: Record<string, string> = {};
  readonly #commands = new Map<string, string[]>();
  #cwd: string;

  constructor(root: string) {
    this.#root = this.#cwd = root;
    fs.mkdirSync(this.relocate("/usr/bin"), { recursive: true });
  }

  /** Prefixes the image's absolute paths in a string with the root directory. */
  relocate(text: string): string {
    return text.replaceAll(/\/(bitnami|opt|mnt|usr|var\/lib)\//g, `${this.#root}$&`);
  }

  async runStage(index: number): Promise<void> {
    const text = fs.readFileSync(`${repository}/Dockerfile`, "utf8").replaceAll("\\\n", "");
    const stage = this.relocate(text).split(/^FROM .*/m)[index + 1]!;
    for (const [, instruction = "", rest = ""] of stage.matchAll(/^([A-Z]+) (.*)/gm))
      await this.#run(instruction, rest);
  }

  /** Runs the entry point, like `docker run`. */
  start(env: Record<string, string>, args = this.#commands.get("CMD")!): RunningProcess {
    return this.#spawn([...this.#commands.get("ENTRYPOINT")!, ...args], env);
  }

  async isHealthy(env: Record<string, string>): Promise<boolean> {
    return (await this.#spawn(this.#commands.get("HEALTHCHECK")!, env).exited).code === 0;
  }

  #spawn([command = "", ...args]: string[], env: Record<string, string>): RunningProcess {
    return new RunningProcess(command, args, { cwd: this.#cwd, env: { ...this.#env, ...env } });
  }

  async #run(instruction: string, rest: string): Promise<void> {
    if (instruction === "WORKDIR") fs.mkdirSync((this.#cwd = rest), { recursive: true });
    else if (/^--from=\S+:/.test(rest)) await this.#linkImage(rest.split(" "));
    else if (instruction === "COPY") await this.#copy(rest.split(" ").slice(-2));
    else if (instruction === "RUN") await this.#shell(rest.replace("1000:0", "$(id -u)"));
    else if (instruction === "ENV") {
      const [name = "", value] = rest.split("=");
      this.#env[name] = await this.#shell(`printf %s "${value}"`);
    } else if (["HEALTHCHECK", "ENTRYPOINT", "CMD"].includes(instruction))
      this.#commands.set(instruction, JSON.parse(rest.slice(rest.indexOf("["))));
    else if (!["USER", "VOLUME", "EXPOSE"].includes(instruction))
      throw new Error(`Unsupported instruction ${instruction}.`);
  }

  async #linkImage([image = "", , target = ""]: string[]): Promise<void> {
    const java = await this.#shell('readlink -f "$(command -v java)"');
    fs.mkdirSync(path.dirname(target), { recursive: true });
    fs.symlinkSync(
      image.includes("kafka") ? librariesDirectory() : path.resolve(java, "../.."),
      target,
    );
  }

  async #copy([from = "", to = ""]: string[]): Promise<void> {
    const [source, target] = [path.resolve(repository, from), path.resolve(this.#cwd, to)];
    if (from === ".") await this.#shell(`git -C "${source}" archive HEAD | tar -x -C "${target}"`);
    else if (from.endsWith(".sh"))
      fs.writeFileSync(target, this.relocate(fs.readFileSync(source, "utf8")));
    else fs.copyFileSync(source, target);
  }

  #shell(script: string): Promise<string> {
    return output("sh", ["-c", script], { cwd: this.#cwd, env: this.#env, limitMs: STEP_LIMIT_MS });
  }
}
