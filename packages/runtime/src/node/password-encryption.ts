import { createDecipheriv, createHash, getCipherInfo, pbkdf2Sync } from "node:crypto";
import type { Asn1 } from "./asn1.ts";

/** Object identifiers, here and in the tables below, are given as hex of their encoding. */
const PBES2 = "2a864886f70d01050d";
const pbes2Ciphers: Readonly<Record<string, string>> = {
  "608648016503040102": "aes-128-cbc",
  "608648016503040116": "aes-192-cbc",
  "60864801650304012a": "aes-256-cbc",
  "2a864886f70d0307": "des-ede3-cbc",
};
const pbkdf2Digests: Readonly<Record<string, string>> = {
  "2a864886f70d0207": "sha1",
  "2a864886f70d0208": "sha224",
  "2a864886f70d0209": "sha256",
  "2a864886f70d020a": "sha384",
  "2a864886f70d020b": "sha512",
};
/** RC2 needs `node --openssl-legacy-provider`. */
const pkcs12Ciphers: Readonly<Record<string, string>> = {
  "2a864886f70d010c0103": "des-ede3-cbc",
  "2a864886f70d010c0104": "des-ede-cbc",
  "2a864886f70d010c0105": "rc2-cbc",
  "2a864886f70d010c0106": "rc2-40-cbc",
};
const SEQUENCE = 0x30;
const SHA1_BLOCK_BYTES = 64;
const PURPOSES = { key: 1, iv: 2 } as const;

interface Secret {
  readonly cipher: string;
  readonly key: Buffer;
  readonly iv: Buffer;
}

/** Decrypts a part of a PKCS#12 store. `algorithm` is its AlgorithmIdentifier. */
export function decryptWithPassword(algorithm: Asn1, encrypted: Buffer, password: string): Buffer {
  const { cipher, key, iv } =
    algorithm.at(0).hex === PBES2
      ? pbes2Secret(algorithm.at(1), password)
      : pkcs12Secret(algorithm, password);
  const decipher = createDecipheriv(cipher, key, iv);
  return Buffer.concat([decipher.update(encrypted), decipher.final()]);
}

/** RFC 8018: the default of OpenSSL 3 and of current Java versions. */
function pbes2Secret(parameters: Asn1, password: string): Secret {
  const [derivation, encryption] = [parameters.at(0, 1), parameters.at(1)];
  const cipher = nameOf(encryption, pbes2Ciphers);
  const hmac = derivation.children.slice(2).find(({ encoded }) => encoded[0] === SEQUENCE);
  const digest = hmac === undefined ? "sha1" : nameOf(hmac, pbkdf2Digests);
  const [salt, iterations] = [derivation.at(0).octets, derivation.at(1).integer];
  const key = pbkdf2Sync(password, salt, iterations, getCipherInfo(cipher)!.keyLength, digest);
  return { cipher, key, iv: encryption.at(1).octets };
}

/** RFC 7292, appendix B: the scheme of older tools. */
function pkcs12Secret(algorithm: Asn1, password: string): Secret {
  const cipher = nameOf(algorithm, pkcs12Ciphers);
  const { keyLength, ivLength = 0 } = getCipherInfo(cipher)!;
  const parts = [algorithm.at(1, 0).octets, Buffer.from(`${password}\0`, "utf16le").swap16()];
  const input = Buffer.concat(parts.map(repeatedToBlocks));
  const iterations = algorithm.at(1, 1).integer;
  return {
    cipher,
    key: derive(input, { purpose: PURPOSES.key, iterations, sizeBytes: keyLength }),
    iv: derive(input, { purpose: PURPOSES.iv, iterations, sizeBytes: ivLength }),
  };
}

function derive(
  saltAndPassword: Buffer,
  { purpose, iterations, sizeBytes }: Record<"purpose" | "iterations" | "sizeBytes", number>,
): Buffer {
  const input = Buffer.from(saltAndPassword);
  let derived = Buffer.alloc(0);
  while (derived.length < sizeBytes) {
    let hash: Buffer = Buffer.concat([Buffer.alloc(SHA1_BLOCK_BYTES, purpose), input]);
    for (let round = 0; round < iterations; round += 1)
      hash = createHash("sha1").update(hash).digest();
    derived = Buffer.concat([derived, hash]);
    addToEachBlock(input, repeatedToBlocks(hash));
  }
  return derived.subarray(0, sizeBytes);
}

/** Adds `addend + 1` to each block, as big-endian numbers. */
function addToEachBlock(blocks: Buffer, addend: Buffer): void {
  for (let start = 0; start < blocks.length; start += SHA1_BLOCK_BYTES) {
    for (let at = SHA1_BLOCK_BYTES - 1, carry = 1; at >= 0; at -= 1, carry >>= 8) {
      carry += blocks[start + at]! + addend[at]!;
      blocks[start + at] = carry;
    }
  }
}

function repeatedToBlocks(bytes: Buffer): Buffer {
  return Buffer.alloc(Math.ceil(bytes.length / SHA1_BLOCK_BYTES) * SHA1_BLOCK_BYTES, bytes);
}

function nameOf(algorithm: Asn1, names: Readonly<Record<string, string>>): string {
  const name = names[algorithm.at(0).hex];
  if (name !== undefined) return name;
  throw new Error(
    "the PKCS#12 store uses an unsupported cipher. Export it again with AES, or convert it to PEM",
  );
}
