// The arithmetic that seeded keys and signatures need.

export function fromBytes(bytes: Buffer): bigint {
  return BigInt(`0x0${bytes.toString('hex')}`);
}

/** Big-endian, padded to `size` bytes. */
export function toBytes(value: bigint, size = Math.ceil(bitLength(value) / 8)): Buffer {
  return Buffer.from(value.toString(16).padStart(2 * size, '0'), 'hex');
}

export function bitLength(value: bigint): number {
  return value.toString(2).length;
}

/** The modular inverse, by the extended Euclidean algorithm, or 0 if there is none. */
export function inverse(value: bigint, modulus: bigint): bigint {
  let [remainder, nextRemainder] = [modulus, value % modulus];
  let [factor, nextFactor] = [0n, 1n];
  while (nextRemainder !== 0n) {
    const quotient = remainder / nextRemainder;
    [remainder, nextRemainder] = [nextRemainder, remainder - quotient * nextRemainder];
    [factor, nextFactor] = [nextFactor, factor - quotient * nextFactor];
  }
  return remainder === 1n ? (factor + modulus) % modulus : 0n;
}
