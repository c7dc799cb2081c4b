import type { PublicAdmin } from "@naru/client/tools";
import { isProtocolError } from "@naru/protocol";
import type { Io } from "../io.ts";

const IGNORED_ERRORS: readonly string[] = ["CONTROLLER_ID_NOT_REGISTERED", "UNSUPPORTED_VERSION"];

/**
 * Removes a controller's registration, which could block feature upgrades. Returns false if there
 * is none, or if the cluster does not support the removal.
 */
export async function unregisterController(
  admin: PublicAdmin,
  controllerId: number,
  io: Io,
): Promise<boolean> {
  try {
    await admin.unregisterController(controllerId);
  } catch (error) {
    if (isProtocolError(error) && IGNORED_ERRORS.includes(error.code)) return false;
    throw error;
  }

  io.out(`Unregistered controller ${controllerId}.`);
  return true;
}
