import { quoted } from "../formats/invalid-schema-error.ts";
import { reject } from "../registry-error.ts";

/** A change that affects one subject. An alias has already been replaced with its subject. */
export interface SubjectChange {
  readonly operation: "register" | "delete" | "configure";
  readonly subject: string;
}

/** The scope of a change. Only `write` access allows a change to the whole registry. */
export type ChangeTarget = SubjectChange | "registry";

/** `write` allows all changes, and `read` none. A function authorizes each change to a subject. */
export type Access = "read" | "write" | ((change: SubjectChange) => boolean | Promise<boolean>);

/** Returns the access of a user, or undefined if the credentials are wrong. */
export type Authenticate = (
  user: string,
  password: string,
) => Access | undefined | Promise<Access | undefined>;

export interface AccessOptions {
  readonly authenticate?: Authenticate | undefined;
  /** Returns whether a bearer token or a password is the token that grants write access. */
  readonly isToken?: ((candidate: string) => boolean) | undefined;
  readonly insecureListen?: boolean | undefined;
}

/** Host names that are safe from DNS rebinding, because public DNS cannot resolve them. */
const LOCAL_HOST = /^([\w-]+|[\w.-]+\.(localhost|internal)|[\d.]+|\[[\da-f:.]+\])(:\d+)?$/i;

/** Authenticates a request, and rejects requests that a web page makes through a browser. */
export async function accessOf(
  req: { header(name: string): string | undefined },
  { authenticate, isToken, insecureListen }: AccessOptions,
): Promise<Access> {
  if (req.header("origin") !== undefined)
    reject("FORBIDDEN", "Requests from web pages are not allowed. Remove the Origin header.");
  if (authenticate === undefined && isToken === undefined) {
    if (insecureListen || LOCAL_HOST.test(req.header("host") ?? "localhost")) return "write";
    reject(
      "FORBIDDEN",
      "Without authentication, the Host header must be a local name or an IP address. Use --insecure-listen to allow others.",
    );
  }

  const header = req.header("authorization") ?? "";
  const bearer = /^Bearer +(\S+)$/i.exec(header)?.[1];
  if (bearer !== undefined && isToken?.(bearer)) return "write";
  return basicAccess(header, (user, password) =>
    isToken?.(password) ? "write" : authenticate?.(user, password),
  );
}

async function basicAccess(header: string, authenticate: Authenticate): Promise<Access> {
  const encoded = /^Basic +(\S+)$/i.exec(header)?.[1] ?? "";
  const credentials = /^([^:]+):(.+)$/s.exec(Buffer.from(encoded, "base64").toString());
  const access = credentials && (await authenticate(credentials[1]!, credentials[2]!));
  if (access === "read" || access === "write" || typeof access === "function") return access;
  return reject(
    "UNAUTHENTICATED",
    "Authentication failed. Send a valid user name and password with HTTP basic authentication. " +
      "If the registry has a token, it is the password of any name.",
  );
}

/** Rejects a change that a user without `write` access may not make. */
export async function authorize(
  access: Exclude<Access, "write">,
  target: ChangeTarget,
): Promise<void> {
  if (access === "read")
    reject(
      "FORBIDDEN",
      "This user has read-only access. Changes require write access to the schemas topic.",
    );

  if (target === "registry")
    reject(
      "FORBIDDEN",
      "Global settings, modes and imports require write access to the schemas topic.",
    );

  if (!(await access(target)))
    reject(
      "FORBIDDEN",
      `This user is not authorized to ${target.operation} subject ${quoted(target.subject)}. Check the ACLs of the subject's topic.`,
    );
}
