import { createHash, createHmac, pbkdf2, pbkdf2Sync, timingSafeEqual } from "node:crypto";

import type { Crypto } from "../crypto.ts";
import { NodeTlsServer } from "./node-tls-server.ts";

const digestBytes = { sha256: 32, sha512: 64 } as const;

/** Implements `Crypto` with `node:crypto`. */
export const nodeCrypto: Crypto = {
  hash: (digest, data) => createHash(digest).update(data).digest(),
  hmac: (digest, key, data) => createHmac(digest, key).update(data).digest(),
  isEqual: (a, b) => a.length === b.length && timingSafeEqual(a, b),
  tlsServer: (options) => new NodeTlsServer(options),
  pbkdf2: (digest, { password, salt, iterations }) =>
    // Avoids `promisify`, because importing node:util takes 4 MB.
    new Promise((resolve, reject) => {
      pbkdf2(password, salt, iterations, digestBytes[digest], digest, (error, key) =>
        error === null ? resolve(key) : reject(error),
      );
    }),
};

/**
 * Like `nodeCrypto`, but without the thread pool, whose timing would break a simulation's
 * determinism.
 */
export const singleThreadedCrypto: Crypto = {
  ...nodeCrypto,
  pbkdf2: async (digest, { password, salt, iterations }) =>
    pbkdf2Sync(password, salt, iterations, digestBytes[digest], digest),
};
