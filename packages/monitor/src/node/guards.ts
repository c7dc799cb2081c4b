import { createHash, timingSafeEqual } from "node:crypto";
import { isIP } from "node:net";
import type { Context, MiddlewareHandler } from "hono";

/**
 * CSRF protection: a cross-origin request with this header needs a preflight, which never succeeds.
 */
const CSRF_HEADER = "x-naru-console";

const securityHeaders = Object.entries({
  "content-security-policy":
    "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; connect-src 'self'; " +
    "base-uri 'none'; form-action 'none'; frame-ancestors 'none'; require-trusted-types-for 'script'",
  "x-content-type-options": "nosniff",
  "referrer-policy": "same-origin",
  "cross-origin-resource-policy": "same-origin",
  "cross-origin-opener-policy": "same-origin",
  "cache-control": "no-store",
});

/** Sets security headers and blocks other websites, which can reach loopback through a browser. */
export function browserGuard(publicUrl: string | undefined): MiddlewareHandler {
  const parsedPublicUrl = publicUrl === undefined ? undefined : new URL(publicUrl);
  return async (c, next) => {
    for (const [name, value] of securityHeaders) c.header(name, value);
    // Prevents DNS rebinding: an attacker's name can resolve to this server, but the Host header
    // still contains that name.
    const name = (c.req.header("host") ?? "").replace(/:\d+$/, "").toLowerCase();
    if (
      name !== "localhost" &&
      name !== parsedPublicUrl?.hostname &&
      isIP(name.replace(/^\[|\]$/g, "")) === 0
    ) {
      return c.text(
        "Invalid Host header: expected localhost, an IP address or the host of --public-url.\n",
        403,
      );
    }

    if (!["GET", "HEAD"].includes(c.req.method) && !isSameOriginRequest(c, parsedPublicUrl)) {
      return c.text(
        `Requests that make changes require the ${CSRF_HEADER} header and must come from the console's origin.\n`,
        403,
      );
    }

    return next();
  };
}

function isSameOriginRequest({ req }: Context, parsedPublicUrl: URL | undefined): boolean {
  const origin = req.header("origin");
  // Burrow clients send neither header. A browser always sends Origin with a DELETE.
  if (origin === undefined) return req.method === "DELETE" && req.path.startsWith("/v3/");
  return (
    req.header(CSRF_HEADER) !== undefined &&
    [`http://${req.header("host")}`, parsedPublicUrl?.origin].includes(origin)
  );
}

/** Compares a value with a secret in constant time. */
export function isSameSecret(candidate: string, secret: string): boolean {
  const digestOf = (text: string): Buffer => createHash("sha256").update(text).digest();
  return timingSafeEqual(digestOf(candidate), digestOf(secret));
}

/** Returns the token of the `Authorization: Bearer` header, or an empty string. */
export function bearerOf({ req }: Context): string {
  return /^Bearer +(.+)$/i.exec(req.header("authorization") ?? "")?.[1] ?? "";
}
