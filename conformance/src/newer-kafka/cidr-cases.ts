import { addressText } from "../../../packages/broker/src/security/addresses.ts";
import type { SeededRandom } from "@naru/harness/seeded-random";

/**
 * Hosts for ACLs, valid or not. Each one with a colon starts with a hexadecimal digit, a colon or a
 * bracket, because Java would look up any other in DNS.
 */
export const fixedHosts: readonly string[] = `
  * 10.0.0.1 localhost / /8 */8 localhost/8 10.0.0.0/ 10.0.0/8 10.0.0.0.0/8 10.0.0.0/8/8 10.0.0.0/-1
  10.0.0.0/+8 10.0.0.0/008 10.0.0.0/08 10.0.0.0/33 10.0.0.256/8 300.0.0.999/99 010.000.0.1/31
  0010.0.0.0/8 10.0.0.0/255.0.0.0 0.0.0.0/0 0.0.0.0/32 127.0.0.0/8 255.255.255.255/32 10.0.0.0/8:1
  ::/0 ::/128 ::1/128 ::1/129 ::1/-1 ::1/-0 ::1/+127 ::1/0127 ::1/ ::1/x ::1/1.0 ::1/8/8
  ::1/2147483647 ::1/2147483648 :/8 :::/8 :1/8 1:/8 1::2:/8 1::2::3/8 1:2:3:4:5:6:7/8
  1:2:3:4:5:6:7::/112 ::2:3:4:5:6:7:8/8 1:2:3:4:5:6:7:8::/8 1:2:3:4::5:6:7:8/8 1:2:3:4:5:6:7:8:9/8
  10000::/8 00001::/16 ::g/8 2001:DB8::/32 [2001:db8::]/32 [::1/8 ::1]/8 fe80::%1/10 fe80::%/10
  ::ffff:10.0.0.0/104 ::ffff:a00:0/104 0:0:0:0:0:ffff:0:0/96 ::fffe:0:0/95 ::10.0.0.0/104
  64:ff9b::10.0.0.0/104 ::10.0.0/104 ::10.0.0.256/104 ::10.0.0.0:1/104 1:2:3:4:5:6:10.0.0.0/104
  1:2:3:4:5:6:7:10.0.0.0/104 10.0.0.0:1/8`
  .trim()
  .split(/\s+/);

const fixedAddresses: readonly string[] = `
  0.0.0.0 0.0.0.1 10.0.0.0 10.0.0.1 10.255.255.255 11.0.0.0 127.0.0.1 255.255.255.255 :: ::1 1::
  ::ffff:10.0.0.1 ::ffff:127.0.0.1 ::a00:1 64:ff9b::a00:1 2001:db8::1 fe80::1 fe80::1%1`
  .trim()
  .split(/\s+/);

/**
 * Yields the fixed hosts and a random range of every prefix length, each with addresses to test.
 */
export function* hostCases(
  random: SeededRandom,
): Generator<{ readonly host: string; readonly addresses: readonly string[] }> {
  for (const host of fixedHosts) yield { host, addresses: fixedAddresses };
  for (const byteCount of [4, 16]) {
    const bitCount = 8 * byteCount;
    for (let prefixLength = 0; prefixLength <= bitCount; prefixLength += 1) {
      const bytes = Uint8Array.from({ length: byteCount }, () => random.below(256));
      const withFlippedBit = (bit: number): string =>
        addressText(bytes.with(bit >> 3, bytes[bit >> 3]! ^ (0x80 >> (bit & 7))));
      const addresses = Array.from({ length: bitCount }, (_, bit) => withFlippedBit(bit));
      const mapped = byteCount === 4 ? addresses.map((address) => `::ffff:${address}`) : [];
      yield { host: `${addressText(bytes)}/${prefixLength}`, addresses: [...addresses, ...mapped] };
    }
  }
}
