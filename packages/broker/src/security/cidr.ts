/**
 * CIDR ranges in the host of an ACL, with the syntax, matching and error messages of Kafka 4.4.
 *
 * A range matches only addresses of its own family. An IPv4-mapped IPv6 address is an IPv4 address,
 * as in Java, so it matches IPv4 ranges and is not valid in an IPv6 range. Host bits in a range are
 * ignored. Nothing here resolves a name.
 */

interface Address {
  readonly bits: 32 | 128;
  readonly value: bigint;
}

interface Range extends Address {
  readonly prefixLength: number;
}

const IPV4 = /^\d{1,3}(\.\d{1,3}){3}$/;
const IPV4_RANGE = /^\d{1,3}(\.\d{1,3}){3}\/\d{1,2}$/;
const IPV6_GROUPS = 8;

/** Returns whether the host of an ACL uses CIDR notation, valid or not. */
export function isCidr(host: string): boolean {
  return host.includes("/");
}

/** Returns Kafka's error message for an invalid range, or undefined for a valid one. */
export function cidrProblem(cidr: string): string | undefined {
  const range = parseRange(cidr);
  return typeof range === "string" ? `Invalid CIDR notation '${cidr}': ${range}` : undefined;
}

/** Returns whether the host of an ACL is `*`, the address itself, or a range that contains it. */
export function hostMatches(host: string, address: string): boolean {
  if (host === "*" || host === address) return true;
  if (!isCidr(host)) return false;
  const range = parseRange(host);
  const client = address.includes(":") ? parseIpv6(address) : parseIpv4(address);
  if (typeof range === "string" || client?.bits !== range.bits) return false;
  // Kafka excludes 0.0.0.0 from every range.
  if (client.bits === 32 && client.value === 0n) return false;
  const hostBits = BigInt(range.bits - range.prefixLength);
  return client.value >> hostBits === range.value >> hostBits;
}

/** Returns the range, or the reason why the text is not one. */
function parseRange(cidr: string): Range | string {
  return cidr.includes(":") ? parseIpv6Range(cidr) : parseIpv4Range(cidr);
}

function parseIpv4Range(cidr: string): Range | string {
  if (!IPV4_RANGE.test(cidr)) return `Could not parse [${cidr}]`;
  const numbers = cidr.split(/[./]/).map(Number);
  const prefixLength = numbers.pop()!;
  const tooLarge = numbers.find((octet) => octet > 255);
  if (tooLarge !== undefined) return `Value [${tooLarge}] not in range [0,255]`;
  if (prefixLength > 32) return `Value [${prefixLength}] not in range [0,32]`;
  return { bits: 32, value: joinBits(numbers, 8n), prefixLength };
}

function parseIpv6Range(cidr: string): Range | string {
  const slash = cidr.indexOf("/");
  const [addressText, prefixText] = [cidr.slice(0, slash), cidr.slice(slash + 1)];
  const prefixLength = Number(prefixText);
  const isInt32 = /^[+-]?\d+$/.test(prefixText) && (prefixLength | 0) === prefixLength;
  if (!isInt32) return `Could not parse [${cidr}] - invalid prefix length`;
  if (prefixLength < 0 || prefixLength > 128) {
    return `Could not parse [${cidr}] - prefix length must be between 0 and 128`;
  }
  const address = parseIpv6(addressText);
  if (address === undefined) return `Could not parse [${addressText}]`;
  if (address.bits === 32) return `Could not parse [${addressText}] - not an IPv6 address`;
  return { ...address, prefixLength };
}

function parseIpv4(text: string): Address | undefined {
  const octets = text.split(".").map(Number);
  const isValid = IPV4.test(text) && octets.every((octet) => octet <= 255);
  return isValid ? { bits: 32, value: joinBits(octets, 8n) } : undefined;
}

/** Accepts brackets, a zone and a final dotted quad, as Java's InetAddress does. */
function parseIpv6(text: string): Address | undefined {
  const halves = text
    .replace(/^\[(.*)\]$/, "$1")
    .replace(/%.+$/, "")
    .replace(/(?<=:)[\d.]+$/, dottedQuadAsGroups)
    .split("::")
    .map((half) => (half === "" ? [] : half.split(":")));
  const [head = [], tail] = halves;
  const zeroCount = IPV6_GROUPS - halves.flat().length;
  if (halves.length > 2 || (tail === undefined ? zeroCount !== 0 : zeroCount < 1)) return undefined;
  const groups = [...head, ...Array.from({ length: zeroCount }, () => "0"), ...(tail ?? [])];
  if (!groups.every((group) => /^0*[\da-f]{1,4}$/i.test(group))) return undefined;
  const value = joinBits(
    groups.map((group) => Number.parseInt(group, 16)),
    16n,
  );
  return value >> 32n === 0xffffn ? { bits: 32, value: value & 0xffffffffn } : { bits: 128, value };
}

function dottedQuadAsGroups(text: string): string {
  const value = parseIpv4(text)?.value;
  if (value === undefined) return text;
  return `${(value >> 16n).toString(16)}:${(value & 0xffffn).toString(16)}`;
}

function joinBits(parts: readonly number[], partBits: bigint): bigint {
  return parts.reduce((value, part) => (value << partBits) | BigInt(part), 0n);
}
