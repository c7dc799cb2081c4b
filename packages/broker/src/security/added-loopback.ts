import type { AclsImage } from "../metadata/acls-image.ts";
import { permissionTypes } from "./acl-codes.ts";
import { javaAddress } from "./addresses.ts";
import { hostMatches } from "./cidr.ts";

/**
 * Naru binds the default listener and `localhost` to ::1 in addition to 127.0.0.1. The resolver
 * decides which of them a local client uses, so rules for 127.0.0.1 also apply on the added socket.
 * A listener that names ::1, or binds all interfaces, has no added socket.
 */
export const IPV4_LOOPBACK = "127.0.0.1";
export const IPV6_LOOPBACK = "::1";

/**
 * The empty tagged field of a forwarded principal that marks a client of the added socket. Kafka
 * numbers its tags from 0, and ignores unknown ones.
 */
export const ADDED_LOOPBACK_TAG = 10_000;

/** The address of a client, for ACLs and connection limits. */
export interface ClientAddress {
  readonly clientHost: string;
  /** Whether the client connected from ::1 to the socket that Naru added. */
  readonly isOnAddedLoopback?: boolean | undefined;
}

/**
 * Returns the address under which a client's request is forwarded. A controller that ignores
 * ADDED_LOOPBACK_TAG checks only one address, so this prefers one that a DENY for the principal
 * names, and then one that an ALLOW names.
 */
export function forwardedHost(
  client: ClientAddress & { readonly principal: string },
  acls: Pick<AclsImage, "records">,
): string {
  if (client.isOnAddedLoopback !== true) return client.clientHost;

  const rules = Array.from(acls.records(), ({ record }) => record).filter(
    ({ principal, host }) => host !== "*" && [client.principal, "User:*"].includes(principal),
  );
  const findHostInAcls = (type: number): string | undefined =>
    [IPV4_LOOPBACK, IPV6_LOOPBACK].find((address) =>
      rules.some(
        (rule) => rule.permissionType === type && hostMatches(rule.host, javaAddress(address)),
      ),
    );

  return (
    findHostInAcls(permissionTypes.DENY) ??
    findHostInAcls(permissionTypes.ALLOW) ??
    client.clientHost
  );
}
