import type { Crypto, DigestName } from "@naru/runtime";
import {
  scramDigests,
  type ScramCredential,
  type ScramCredentialsImage,
} from "../../metadata/scram-credentials-image.ts";
import { utf8 } from "./sasl-exchange.ts";

export type ScramKeys = Pick<ScramCredential, "salt" | "iterations" | "storedKey" | "serverKey">;

/** The credential parameters that a client can observe. Java's tools generate text salts. */
interface Shape {
  readonly mechanism: number;
  readonly iterations: number;
  readonly saltBytes: number;
  readonly isText: boolean;
}

const SALT_ALPHABET = "0123456789abcdefghijklmnopqrstuvwxyz";
const SHA_512_BYTES = 64;
const defaultShape = { iterations: 4_096, saltBytes: 25, isText: true };
const shapesByImage = new WeakMap<ScramCredentialsImage, readonly Shape[]>();

/**
 * Returns a fake credential for an unknown user, which no password matches. It is deterministic and
 * has the same parameters as a real credential, so the server-first message does not reveal whether
 * the user exists.
 */
export function decoyCredential(
  server: {
    readonly mechanism: number;
    readonly crypto: Crypto;
    readonly credentials: () => ScramCredentialsImage;
    readonly decoyKey: () => Uint8Array;
  },
  user: string,
): ScramKeys {
  const { crypto, mechanism } = server;
  const derive = (digest: DigestName, purpose: string): Uint8Array =>
    crypto.hmac(digest, server.decoyKey(), utf8(`${purpose} ${mechanism} ${user}`));
  const key = derive(scramDigests.get(mechanism)!, "key");

  const shapes = shapesOf(server.credentials()).filter((shape) => shape.mechanism === mechanism);
  const { iterations, saltBytes, isText } = shapes[key[0]! % shapes.length] ?? defaultShape;

  const blocks = Array.from({ length: Math.ceil(saltBytes / SHA_512_BYTES) }, (_, index) =>
    derive("sha512", `salt${index}`),
  );
  const bytes = Buffer.concat(blocks, saltBytes);
  const salt = isText
    ? bytes.map((byte) => SALT_ALPHABET.charCodeAt(byte % SALT_ALPHABET.length))
    : bytes;
  return { salt, iterations, storedKey: key, serverKey: key };
}

/**
 * Returns the distinct shapes, sorted, so that adding a user with a known shape changes no decoy.
 */
function shapesOf(credentials: ScramCredentialsImage): readonly Shape[] {
  const cached = shapesByImage.get(credentials);
  if (cached !== undefined) return cached;
  const shapesByKey = new Map<string, Shape>();
  for (const { record } of credentials.records()) {
    const isText = record.salt.every((byte) => SALT_ALPHABET.includes(String.fromCharCode(byte)));
    const { mechanism, iterations, salt } = record;
    const shape = { mechanism, iterations, saltBytes: salt.length, isText };
    shapesByKey.set(JSON.stringify(shape), shape);
  }
  const shapes = [...shapesByKey.keys()].toSorted().map((key) => shapesByKey.get(key)!);
  shapesByImage.set(credentials, shapes);
  return shapes;
}
