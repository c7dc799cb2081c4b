/**
 * The directory of `--secure`, readable only by its owner:
 *
 *   ca.key, ca.crt      the certificate authority, which also signs for additional machines
 *   server.pem          the key and certificate of the nodes on this machine: CN=naru
 *   admin.properties    the address, certificate authority and password of the first user
 *   server.properties   written last. If it is missing, the next start completes the directory
 */
import { X509Certificate } from "node:crypto";
import fs from "node:fs";
import { createServer, isIP } from "node:net";
import path from "node:path";
import { decodeText, parseProperties, type ConfigEntry } from "@naru/config";
import { parseJaasConfig } from "@naru/connection";
import type { Runtime } from "@naru/runtime";
import { addressText } from "../name-of.ts";
import { clientSnippets } from "../user/client-snippets.ts";
import { newPassword } from "../user/passwords.ts";
import type { CertifiedKey } from "./certificates.ts";
import { ORIGINAL_PATH_PREFIX, serverProperties } from "./server-properties.ts";

/** The startup options that a new directory stores. */
export interface SecureRequest {
  /** The host names of this machine. Empty for loopback only. */
  readonly hosts: readonly string[];
  readonly port?: number | undefined;
  readonly controllerPort?: number | undefined;
  readonly dataDir?: string | undefined;
}

export const ADMIN = "admin";
const CLIENT_PORT = 9092;
const PORTS_TRIED_MAX = 1_000;

export class SecureDirectory {
  readonly path: string;
  /** Whether this start creates the directory. */
  readonly isNew: boolean;
  readonly #runtime: Runtime;

  constructor(runtime: Runtime, directory = "naru-secure") {
    this.#runtime = runtime;
    this.path = path.resolve(directory);
    this.isNew = !this.#has("server.properties");
  }

  /** Creates missing files, and ensures that the certificate covers this machine's host names. */
  async prepare({
    hosts,
    port,
    controllerPort,
    dataDir = "naru-data",
  }: SecureRequest): Promise<void> {
    const invalid = hosts.find((host) =>
      isIP(host) === 0 ? !/^[\w.-]+$/.test(host) : /^[0.:]+$/.test(host),
    );
    if (invalid !== undefined)
      throw new Error(
        `--host: found '${invalid}', expected a host name or IP address that other machines can connect to.`,
      );

    this.checkOutsideDataDir(dataDir);
    this.#makePrivate();
    await this.#ensureCertificate(hosts);
    if (!this.isNew) return;

    const [host] = hosts;
    const clients = port === undefined || port === 0 ? CLIENT_PORT : port;
    const controller = controllerPort ?? (await this.#freePortAfter(CLIENT_PORT, clients));
    const ports = { clients, controller, internal: await this.#freePortAfter(controller, clients) };
    this.adminPassword(addressText({ host: host ?? "localhost", port: clients }));
    this.#write(
      "server.properties",
      serverProperties({ directory: this.path, dataDir: path.resolve(dataDir), host, ports }),
    );
  }

  /** Throws if the directory is missing. A node that joins a cluster cannot create its own keys. */
  checkExists(): void {
    if (this.isNew)
      throw new Error(
        `${this.path} is missing. Copy it from another machine in the cluster, or set its location with --secure-dir.`,
      );
  }

  /**
   * Throws if this is inside the data directory, where Apache Kafka rejects unknown directories.
   */
  checkOutsideDataDir(dataDir: string): void {
    if (!isInside(this.path, path.resolve(dataDir))) return;
    throw new Error(
      `${this.path} is inside the data directory, so backups of the data would include the ` +
        "private keys. Choose another --secure-dir.",
    );
  }

  fileOf(name: string): string {
    return path.join(this.path, name);
  }

  /**
   * Returns the settings of `server.properties`. In a copied directory, paths point into the copy.
   */
  entries(): ConfigEntry[] {
    const text = this.#read("server.properties");
    const originalPath =
      text
        .split(/\r?\n/)
        .find((line) => line.startsWith(ORIGINAL_PATH_PREFIX))
        ?.slice(ORIGINAL_PATH_PREFIX.length) ?? this.path;

    return parseProperties(text).map(({ key, value, line }) => {
      const hasMoved =
        key === "log.dirs"
          ? isInside(value, path.dirname(originalPath)) && !fs.existsSync(value)
          : isInside(value, originalPath);
      const source = `${this.fileOf("server.properties")} line ${line}`;
      return {
        key,
        value: hasMoved ? path.resolve(this.path, path.relative(originalPath, value)) : value,
        source,
      };
    });
  }

  /** Returns a value from `admin.properties`, or undefined if the file was removed. */
  adminSetting(key: string): string | undefined {
    if (!this.#has("admin.properties")) return undefined;
    return parseProperties(this.#read("admin.properties")).findLast((each) => each.key === key)
      ?.value;
  }

  /** Replaces a single address in `admin.properties`. A list of addresses is left unchanged. */
  addBootstrapServers(addresses: readonly string[]): void {
    if (this.adminSetting("bootstrap.servers")?.includes(",") !== false) return;
    const line = `bootstrap.servers=${addresses.join()}`;
    try {
      const text = this.#read("admin.properties").replace(/^bootstrap\.servers=.*/m, line);
      this.#write("admin.properties", text);
    } catch (error) {
      // A mounted secret is read-only, and its address still works.
      if (!["EROFS", "EACCES"].includes((error as NodeJS.ErrnoException).code ?? "")) throw error;
    }
  }

  /** Returns the password in `admin.properties`. A missing file is created with a new password. */
  adminPassword(address: string): string {
    if (!this.#has("admin.properties")) {
      const login = {
        user: ADMIN,
        password: newPassword(this.#runtime.random),
        mechanism: "SCRAM-SHA-512",
      };
      const lines = clientSnippets.java({
        ...login,
        servers: [address],
        hasTls: true,
        ca: this.#read("ca.crt"),
      });
      this.#write("admin.properties", `${lines.join("\n")}\n`);
    }

    const password =
      parseJaasConfig(this.adminSetting("sasl.jaas.config") ?? "")?.options.get("password") ?? "";
    if (password !== "") return password;

    throw new Error(
      `${this.fileOf("admin.properties")} has no password in sasl.jaas.config. Delete the ` +
        "file to generate a new one.",
    );
  }

  #makePrivate(): void {
    fs.mkdirSync(this.path, { recursive: true, mode: 0o700 });
    if (
      this.isNew &&
      !this.#has("ca.key") &&
      fs.readdirSync(this.path).some((name) => name !== ".gitignore")
    ) {
      throw new Error(
        `${this.path} is not empty and has no server.properties. Choose a new or empty --secure-dir.`,
      );
    }

    if (this.isNew) this.#write(".gitignore", "*\n");
    try {
      // Restore the permissions, which copying the directory may have widened.
      fs.chmodSync(this.path, 0o700);
    } catch (error) {
      // An existing directory may be a mounted secret whose permissions cannot be changed.
      if (this.isNew) throw error;
    }
  }

  async #ensureCertificate(hosts: readonly string[]): Promise<void> {
    if (!this.isNew && hosts.length === 0) return;
    const currentCert = this.#has("server.pem")
      ? new X509Certificate(this.#read("server.pem"))
      : undefined;
    if (currentCert !== undefined && hosts.every((host) => hasName(currentCert, host))) return;

    const { makeCertificate } = await import("./certificates.ts");
    const nowMs = this.#runtime.clock.nowMs();
    if (this.isNew && !this.#has("ca.crt")) {
      const generated = await makeCertificate({ subject: `CN=Naru authority ${nowMs}`, nowMs });
      this.#write("ca.key", generated.key);
      this.#write("ca.crt", generated.certificate);
    }

    const issuer = this.#issuerOf(currentCert, hosts);
    const names = [...new Set([...namesOf(currentCert), ...hosts])];
    const { key, certificate } = await makeCertificate({
      subject: "CN=naru",
      issuer,
      names,
      nowMs,
    });
    this.#write("server.pem", key + certificate + issuer.certificate);
  }

  /** Returns the CA to sign with. Throws rather than replace a certificate from another CA. */
  #issuerOf(currentCert: X509Certificate | undefined, hosts: readonly string[]): CertifiedKey {
    const certificate = this.#read("ca.crt");
    const isIssuedByAuthority = currentCert?.checkIssued(new X509Certificate(certificate)) ?? true;
    if (isIssuedByAuthority && this.#has("ca.key"))
      return { certificate, key: this.#read("ca.key") };
    throw new Error(
      `${this.fileOf("server.pem")} is not valid for ${hosts.join(", ")}, and it cannot be ` +
        "reissued because the CA key (ca.key) is missing.",
    );
  }

  async #freePortAfter(last: number, reservedPort: number): Promise<number> {
    for (let port = last + 1; port < last + PORTS_TRIED_MAX; port += 1) {
      if (port !== reservedPort && (await isFree(port))) return port;
    }
    throw new Error(`No free port found in the ${PORTS_TRIED_MAX} ports after ${last}.`);
  }

  #has(name: string): boolean {
    return fs.existsSync(this.fileOf(name));
  }

  #read(name: string): string {
    return decodeText(fs.readFileSync(this.fileOf(name)), this.fileOf(name));
  }

  /** Writes a file atomically, because a running broker may read it at any time. */
  #write(name: string, text: string): void {
    const tempFile = this.fileOf(`${name}.${process.pid}.part`);
    fs.writeFileSync(tempFile, text, { mode: 0o600, flush: true });
    fs.renameSync(tempFile, this.fileOf(name));
  }
}

function isFree(port: number): Promise<boolean> {
  return new Promise((resolve) => {
    const server = createServer().once("error", () => resolve(false));
    server.listen(port, "127.0.0.1", () => server.close(() => resolve(true)));
  });
}

function isInside(file: string, directory: string): boolean {
  return path.isAbsolute(file) && path.relative(directory, file).split(path.sep)[0] !== "..";
}

function hasName(certificate: X509Certificate, host: string): boolean {
  return (isIP(host) === 0 ? certificate.checkHost(host) : certificate.checkIP(host)) !== undefined;
}

function namesOf(certificate: X509Certificate | undefined): string[] {
  const names = certificate?.subjectAltName
    ?.split(", ")
    .map((name) => name.slice(name.indexOf(":") + 1));
  return names ?? ["localhost", "127.0.0.1", "::1"];
}
