// The typical durations of crypto and zlib jobs on a server processor, in nanoseconds. They follow
// from a job's parameters, because a measurement would differ between two runs of a seed.

import type { Internal } from '../internals.ts';

/** By job class. `args` are those of its constructor, without the mode. */
const CRYPTO_NS: Readonly<Record<string, (args: Internal[]) => number>> = {
  ScryptJob: ([, , cost, blockSize, parallelism]) => 350 * cost * blockSize * parallelism,
  PBKDF2Job([, , iterations, length, digest]) {
    const bits = Number(/224|256|384|512/.exec(digest)?.[0] ?? 160);
    return (bits > 256 ? 700 : 300) * iterations * Math.ceil((8 * length) / bits);
  },
  Argon2Job: ([, , , , kibibytes, passes]) => 800 * kibibytes * passes,
  RsaKeyPairGenJob: ([, bits]) => 150e6 * (bits / 2_048) ** 3,
  CheckPrimeJob: ([candidate]) => 10 * candidate.byteLength ** 3,
  SignJob: () => 300_000,
};
const PUBLIC_KEY_JOB = /KeyPair|Bits|RSA|KEM/;
const PUBLIC_KEY_NS = 200_000;
/** Hashes, ciphers and random bytes. */
const BYTE_NS = 1;

export function cryptoJobNs(name: string, args: Internal[]): number {
  const bytes = args.reduce((sum: number, arg) => sum + (arg?.byteLength ?? 0), 0);
  const baseNs = CRYPTO_NS[name]?.(args) || (PUBLIC_KEY_JOB.test(name) ? PUBLIC_KEY_NS : 0);
  return baseNs + BYTE_NS * bytes;
}

/** For each uncompressed byte, by compression level. */
const DEFLATE_NS = [1, 8, 9, 11, 13, 16, 22, 28, 45, 60];
const BROTLI_NS = [3, 4, 8, 10, 14, 25, 30, 45, 60, 90, 600, 1_500];
const DECOMPRESS_NS = 3;
/** The indexes of the levels in the arrays of parameters. */
const BROTLI_QUALITY = 1;
const ZSTD_LEVEL = 100;

/** The time for each uncompressed byte of a stream, such as a `Gzip`, with these `init` arguments. */
export function compressionByteNs(stream: string, [parameters, level]: Internal[]): number {
  if (/^(Gzip|Deflate)/.test(stream)) return DEFLATE_NS[level] ?? (DEFLATE_NS[6] as number);
  if (stream === 'BrotliCompress')
    return BROTLI_NS[parameters[BROTLI_QUALITY]] ?? (BROTLI_NS[11] as number);
  if (stream !== 'ZstdCompress') return DECOMPRESS_NS;
  return 2 * 1.3 ** (parameters[ZSTD_LEVEL] <= 22 ? parameters[ZSTD_LEVEL] : 3);
}
