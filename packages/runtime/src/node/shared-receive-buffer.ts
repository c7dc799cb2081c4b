/**
 * 64 KiB, which is the maximum size of one socket read and small enough to stay in the CPU cache.
 */
const SHARED_BYTES = 65_536;

/**
 * The read buffer of all connections that are not in the middle of a frame. Sharing is safe,
 * because each read is handled synchronously. It is a Uint8Array, because a Buffer view costs 50%
 * more to create, and each request needs several views.
 */
export const sharedReceiveBuffer: Uint8Array = new Uint8Array(SHARED_BYTES);
