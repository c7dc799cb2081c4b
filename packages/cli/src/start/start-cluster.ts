import { spawn, type ChildProcess } from "node:child_process";
import { once } from "node:events";
import type { Broker } from "@naru/broker";
import type { Io } from "../io.ts";
import type { SecureStart } from "../secure/secure-start.ts";
import type { Services } from "../services.ts";
import { shellWord } from "../shell-word.ts";
import { configEntries } from "./config-entries.ts";
import { WITHOUT_CONTROLLER } from "./controller.ts";
import { mentionConsole, startConsole, type ConsoleClients } from "./start-console.ts";
import type { StartOptions } from "./start-options.ts";

const DEFAULT_DATA_DIR = "naru-cluster";
const DEFAULT_PORT = 9092;

interface Member {
  readonly name: string;
  readonly words: readonly string[];
  readonly port: number;
  readonly child: ChildProcess;
  /** Resolves to false when the process has ended before it served. */
  readonly hasStarted: Promise<boolean>;
  /** What a broker advertises, which it tells right after its greeting. */
  readonly listeners: Promise<Broker["advertisedListeners"]>;
}

/** `start --brokers N`: a controller and brokers, a process each; all end with this one. */
export async function startCluster(
  options: StartOptions,
  services: Services,
  io: Io,
  secure?: SecureStart,
): Promise<number> {
  const { brokers = 1, port: first = DEFAULT_PORT, dataDir = DEFAULT_DATA_DIR } = options;
  if (brokers < 1 || first === 0) {
    io.err(
      "--brokers needs a number from 1 on, and a --port other than 0: brokers keep their ports.",
    );
    return 1;
  }
  const shared = await sharedWords(options, services, secure);
  const begin = (name: string, port: number, own: readonly string[]): Member => {
    const place = options.memory ? ["--memory"] : ["--data-dir", `${dataDir}/${name}`];
    const words = ["start", ...own, "--port", String(port), ...place, ...shared];
    const child = startProcess(
      name,
      options.resetPassword && name === "broker-1" ? [...words, "--reset-password"] : words,
      io,
    );
    const listeners: Member["listeners"] = new Promise((resolve) => {
      child.once("message", resolve).once("close", () => resolve([]));
    });
    return { name, words, port, child, hasStarted: hasStarted(child), listeners };
  };
  const controllers: Member[] = [];
  if (options.controllers === undefined) {
    controllers.push(begin("controller", first + 1, ["--role", "controller", "--node-id", "100"]));
    if (!(await controllers[0]!.hasStarted)) return 1;
  }
  const at = ["--controllers", options.controllers ?? `localhost:${first + 1}`];
  const members = Array.from({ length: brokers }, (_, index) =>
    begin(`broker-${index + 1}`, first + 2 * index, [...at, "--node-id", String(index + 1)]),
  );
  const isUp = (await Promise.all(members.map((member) => member.hasStarted))).every(Boolean);
  if (isUp) {
    const all = [...controllers, ...members];
    greet(all, io);
    if (secure === undefined) invite(members, options, services, io);
    else secure.invite(first, services, io);
    await startConsole(options, () => consoleClients(members, secure), services, io);
    await serve(all, services, io);
  }
  io.err("Stopping, brokers first. A second signal ends all at once.");
  await Promise.all(members.map(({ child }) => end(child)));
  await Promise.all(controllers.map(({ child }) => end(child)));
  return isUp ? 0 : 1;
}

/**
 * The words of every process. The user's own keys, of the file too, win over those that fit the
 * size.
 */
async function sharedWords(
  options: StartOptions,
  { readText }: Services,
  secure: SecureStart | undefined,
): Promise<string[]> {
  const own = secure?.entries ?? (await configEntries(options, readText));
  const sized = replicaSettings(options.brokers ?? 1).filter((setting) =>
    own.every(({ key }) => !setting.startsWith(`${key}=`)),
  );
  return [
    ...(options.config === undefined ? [] : ["--config", options.config]),
    ...[...sized, ...options.set].flatMap((setting) => ["--set", setting]),
    ...(secure === undefined ? [] : ["--secure", "--secure-dir", secure.folder.path]),
    ...options.host.flatMap((host) => ["--host", host]),
    ...(options.insecureListen ? ["--insecure-listen"] : []),
    "--log-level",
    options.logLevel,
  ];
}

async function consoleClients(
  brokers: readonly Member[],
  secure: SecureStart | undefined,
): Promise<ConsoleClients> {
  if (secure === undefined)
    return { client: { bootstrapServers: brokers.map(({ port }) => `localhost:${port}`) } };
  const listeners = await Promise.all(brokers.map((broker) => broker.listeners));
  return secure.consoleClients(listeners.flat());
}

/** Until a signal comes, says of each process that ends how it is started again. */
async function serve(members: readonly Member[], services: Services, io: Io): Promise<void> {
  const { stop, commandName, runtime } = services;
  for (const { name, words, child } of members) {
    child.once("exit", (code, signal) => {
      if (stop.aborted) return;
      io.err(`${name} has ended (${signal ?? `exit code ${code}`}). To start it again:`);
      io.err(`  ${commandName} ${words.map(shellWord).join(" ")}`);
    });
  }
  const keeper = runtime.clock.keepAlive();
  if (!stop.aborted) await once(stop, "abort");
  keeper.cancel();
}

/** Three replicas of which two must be in sync; below three brokers one on each. */
function replicaSettings(brokers: number): string[] {
  const replicas = Math.min(3, brokers);
  const inSync = replicas < 3 ? 1 : 2;
  return [
    `default.replication.factor=${replicas}`,
    `min.insync.replicas=${inSync}`,
    `offsets.topic.replication.factor=${replicas}`,
    `transaction.state.log.replication.factor=${replicas}`,
    `transaction.state.log.min.isr=${inSync}`,
  ];
}

/**
 * The same command in a process of its own. It has a group of its own, so that Ctrl-C reaches this
 * process alone, and a channel, by whose end it learns that this process is gone.
 */
function startProcess(name: string, words: readonly string[], io: Io): ChildProcess {
  const child = spawn(process.execPath, [...process.execArgv, process.argv[1]!, ...words], {
    stdio: ["ignore", "pipe", "pipe", "ipc"],
    detached: true,
  });
  // After a second signal.
  const kill = (): void => void child.kill("SIGKILL");
  process.setMaxListeners(process.getMaxListeners() + 1).once("exit", kill);
  child.stderr?.setEncoding("utf8").on("data", (text: string) => {
    for (const line of text.trimEnd().split("\n")) io.err(`${name}: ${line}`);
  });
  return child;
}

async function hasStarted(child: ChildProcess): Promise<boolean> {
  const ended = once(child, "close").then(() => false);
  const greeted = once(child.stdout!, "data").then(() => true);
  const isUp = await Promise.race([ended, greeted]);
  child.stdout?.resume();
  return isUp;
}

async function end(child: ChildProcess): Promise<void> {
  if (child.exitCode !== null || child.signalCode !== null) return;
  const ended = once(child, "exit");
  child.kill("SIGTERM");
  await ended;
}

function greet(members: readonly Member[], io: Io): void {
  for (const { name, port, child } of members) {
    io.out(`${name.padEnd(10)}  localhost:${port}  process ${child.pid}`);
  }
  if (members.some(({ name }) => name === "controller")) io.out(WITHOUT_CONTROLLER);
}

function invite(
  brokers: readonly Member[],
  options: StartOptions,
  { commandName }: Services,
  io: Io,
): void {
  mentionConsole(options, io);
  io.out("Try in another terminal, and end any broker with kill -9 meanwhile:");
  const addresses = brokers.map(({ port }) => `localhost:${port}`);
  const at = `--bootstrap-server ${addresses.join()}`;
  io.out(`  ${commandName} topic create greetings --partitions 3 ${at}`);
  io.out(`  echo hello | ${commandName} produce greetings ${at}`);
  io.out(`  ${commandName} topic describe greetings ${at}`);
}
