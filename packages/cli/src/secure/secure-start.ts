import fs from "node:fs";
import path from "node:path";

import type { Broker, BrokerOptions } from "@naru/broker";
import type { ConfigEntry } from "@naru/config";
import type { Io } from "../io.ts";
import { addressText } from "../name-of.ts";
import type { Services } from "../services.ts";
import { quoteArgument, userShell } from "../shell.ts";
import { externalEntries, parseSetFlags } from "../start/config-entries.ts";
import { clusterEntries } from "../start/controller.ts";
import type { ConsoleClients } from "../start/start-console.ts";
import type { StartOptions } from "../start/start-options.ts";
import type { StartOutput } from "../start/start-output.ts";
import { voterEntries, votersIn, type Voters } from "../start/voters.ts";
import { version } from "../version.ts";
import {
  advertisedAddress,
  certificateEntries,
  listenerNames,
  listenersOf,
  listOf,
  applyListenerFlags,
  type ListenerFlags,
} from "./secure-entries.ts";
import { ADMIN, SecureDirectory } from "./secure-directory.ts";

/** The state of `naru start --secure`: its configuration, initial user and startup banner. */
export class SecureStart {
  readonly directory: SecureDirectory;
  /** The settings of `server.properties`, with the flags applied. */
  readonly entries: readonly ConfigEntry[];
  readonly listeners: ReturnType<typeof listenerNames>;
  readonly firstUser: BrokerOptions["firstUser"];
  readonly #voters: Voters | undefined;
  /** Whether a new secure directory meets old data, whose users have other passwords. */
  #mayLackAdmin: boolean;

  /** Loads the secure directory, and creates it on the first start. */
  static async prepare(
    options: StartOptions,
    { runtime, readText }: Services,
  ): Promise<SecureStart> {
    const directory = new SecureDirectory(runtime, options.secureDir);
    if (options.dataDir !== undefined) directory.checkOutsideDataDir(options.dataDir);
    if (options.controllers !== undefined) directory.checkExists();

    const isBroker = options.role === undefined;
    const explicitEntries = [
      ...(await externalEntries(options, readText)),
      ...parseSetFlags(options.set),
    ];
    const flags = [...explicitEntries, ...clusterEntries(options)];
    const overrides = [...flags, ...voterEntries(options, flags)];
    const voters = votersIn([...(directory.isNew ? [] : directory.entries()), ...overrides]);
    const hosts = [...new Set([...options.host, ...(voters ? [voters.local.host] : [])])];

    await directory.prepare({
      hosts,
      controllerPort: voters?.local.port,
      port: isBroker ? options.port : undefined,
      dataDir: isBroker && options.brokers === undefined ? options.dataDir : undefined,
    });
    return new SecureStart(directory, { ...options, host: hosts }, { overrides, voters });
  }

  private constructor(
    directory: SecureDirectory,
    options: StartOptions,
    { overrides, voters }: { overrides: readonly ConfigEntry[]; voters: Voters | undefined },
  ) {
    const isController = options.role !== undefined;
    const replacedKeys = [
      ...(options.memory || isController ? ["log.dirs"] : []),
      ...(isController ? ["node.id"] : []),
    ];
    const userEntries = [
      ...directory.entries().filter(({ key }) => !replacedKeys.includes(key)),
      ...overrides,
    ];
    const role = options.role ?? roleOf(userEntries);
    for (const dataDir of listOf(userEntries, "log.dirs")) directory.checkOutsideDataDir(dataDir);
    this.directory = directory;
    this.listeners = listenerNames(userEntries);
    this.entries = [
      // An in-process controller needs no bootstrap address, and flags may have made it stale.
      ...userEntries.filter(
        ({ key, value }) =>
          role === "broker" || key !== "controller.quorum.bootstrap.servers" || value.includes(","),
      ),
      ...applyListenerFlags(userEntries, { role, port: options.port, hosts: options.host, voters }),
      ...overrides.filter(({ key }) => key === "advertised.listeners"),
    ];
    this.#voters = voters;
    this.#saveBootstrapServers();

    // In a new cluster, any node may create the user first, from its copy of the secure directory.
    const dataDirs =
      options.dataDir === undefined ? listOf(userEntries, "log.dirs") : [options.dataDir];
    const hasData = dataDirs.some((dir) => fs.existsSync(path.join(dir, "meta.properties")));
    this.#mayLackAdmin = directory.isNew && hasData;
    const password = (): string => {
      this.#mayLackAdmin = false;
      return directory.adminPassword(advertisedAddress(this.entries, this.listeners.clients));
    };
    this.firstUser = { name: ADMIN, password, resets: options.resetPassword };
  }

  /** Explains how the other machines of a new cluster get their certificates. */
  printCopyInstructions(io: Pick<StartOutput, "status">): void {
    const hosts = this.#otherHosts();
    if (!this.directory.isNew || hosts.length === 0) return;
    io.status(
      `Created ${displayPath(this.directory.path)} with a new certificate authority. All nodes must share ` +
        `one. If this is the first node, copy the directory to ${hosts.join(" and ")} before ` +
        "you start them. Otherwise, replace it with the directory of the first node.",
    );
  }

  /** Lists every host in admin.properties, so that clients can bootstrap while one is down. */
  #saveBootstrapServers(): void {
    const hosts = this.#otherHosts();
    if (hosts.length === 0) return;
    const advertised = listenersOf(this.entries, "advertised.listeners").find(
      ({ name }) => name === this.listeners.clients,
    );
    if (advertised === undefined || advertised.port === 0) return;
    this.directory.addBootstrapServers(
      [advertised, ...hosts.map((host) => ({ ...advertised, host }))].map(addressText),
    );
  }

  #otherHosts(): string[] {
    const hosts = this.#voters?.others.map(({ host }) => host) ?? [];
    return hosts.filter((host) => host !== this.#voters?.local.host);
  }

  printBanner(broker: Broker, services: Services, io: Pick<Io, "out">): void {
    const { port } = broker.advertisedListeners.find(
      ({ name }) => name === this.listeners.clients,
    )!;
    const address = this.#clientAddress(port);
    const data = broker.dataDir === undefined ? "in memory" : displayPath(broker.dataDir);
    io.out(`Naru ${version} listens on ${address} with TLS; clients log in.`);
    io.out(
      `Data: ${data}. Keys, configuration and client settings: ${displayPath(this.directory.path)}.`,
    );
    if (this.#mayLackAdmin) {
      io.out(
        `User ${ADMIN} was not created because the data directory already contains users. ` +
          "To create it, start with --reset-password.",
      );
    } else this.printExamples(port, services, io);
  }

  /**
   * Returns the console's client settings. The monitor authenticates with the node's certificate.
   * Users authenticate with their own credentials, and their settings never include the node's key.
   */
  async consoleClients(advertised: Broker["advertisedListeners"]): Promise<ConsoleClients> {
    const { settingsOfEntries } = await import("../command-config.ts");
    const clientOptionsFor = (
      listener: string,
      entries: readonly ConfigEntry[],
    ): ConsoleClients["client"] => ({
      ...settingsOfEntries(entries).settings,
      bootstrapServers: advertised.filter(({ name }) => name === listener).map(addressText),
    });
    const { internal, clients } = this.listeners;
    const trustEntries = certificateEntries(this.entries, clients).filter(
      ({ key }) => !key.startsWith("ssl.key"),
    );
    return {
      client: clientOptionsFor(internal, certificateEntries(this.entries, internal)),
      users: clientOptionsFor(clients, trustEntries),
    };
  }

  /** Returns the advertised client address of the broker on this port. */
  #clientAddress(port: number): string {
    return advertisedAddress(this.entries, this.listeners.clients, port);
  }

  /** Prints where the admin credentials are, and example commands for this port. */
  printExamples(port: number, { commandName: naru }: Services, io: Pick<Io, "out">): void {
    const address = this.#clientAddress(port);
    const file = displayPath(this.directory.fileOf("admin.properties"));
    const serverFlag =
      this.directory.adminSetting("bootstrap.servers")?.split(",").includes(address) === true
        ? ""
        : ` --bootstrap-server ${address}`;
    io.out(`User ${ADMIN} is a superuser. Its password is in ${file}.`);
    io.out("Try in another terminal:");

    // cmd.exe and PowerShell have no common syntax for a variable or a comment.
    const config = quoteArgument(file.replace(/^\.\//, ""));
    const print = (argLine: string, comment = ""): void => {
      const suffix = userShell === "posix" ? comment : ` --command-config ${config}`;
      io.out(`  ${naru} ${argLine}${serverFlag}${suffix}`);
    };
    if (userShell === "posix") io.out(`  export NARU_COMMAND_CONFIG=${config}`);
    print("topic create greetings");
    print("user create alice", "                        # generates a password and prints it once");
    print("acl allow alice --produce greetings");
    print(
      "user settings alice --for kafkajs",
      "        # prints client settings; also java, python, kcat, naru",
    );
  }
}

function roleOf(entries: readonly ConfigEntry[]): ListenerFlags["role"] {
  const roles = listOf(entries, "process.roles").join();
  return roles === "broker" || roles === "controller" ? roles : "both";
}

/** Formats a path for display, relative to the working directory if it is inside it. */
function displayPath(file: string): string {
  const relative = path.relative(process.cwd(), file);
  // A file on another Windows drive has no relative path.
  return relative.startsWith("..") || path.isAbsolute(relative) ? file : `./${relative}`;
}
