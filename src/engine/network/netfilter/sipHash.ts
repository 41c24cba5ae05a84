const wrapped = (n: bigint): bigint => BigInt.asUintN(64, n);
const rotated = (n: bigint, bits: bigint): bigint => wrapped(n << bits) | (n >> (64n - bits));

/**
 * Returns the low 32 bits of SipHash-1-3 for a message of four bytes. Both halves of the key are `key`.
 * Models: Aumasson and Bernstein, "SipHash: a fast short-input PRF"
 */
export function sipHash(word: number, key: bigint): number {
  const block = (4n << 56n) | BigInt(word >>> 0);
  let a = key ^ 0x736f_6d65_7073_6575n;
  let b = key ^ 0x646f_7261_6e64_6f6dn;
  let c = key ^ 0x6c79_6765_6e65_7261n;
  let d = key ^ 0x7465_6462_7974_6573n ^ block;
  const halfRound = (first: bigint, second: bigint): void => {
    const [left, right] = [wrapped(a + b), wrapped(c + d)];
    [a, b, c, d] = [
      right,
      rotated(b, first) ^ left,
      rotated(left, 32n),
      rotated(d, second) ^ right,
    ];
  };
  const round = (): void => {
    halfRound(13n, 16n);
    halfRound(17n, 21n);
  };
  round();
  a ^= block;
  c ^= 0xffn;
  for (let i = 0; i < 3; i++) round();
  return Number(BigInt.asUintN(32, a ^ b ^ c ^ d));
}
