// What an add-on's imports cannot show: the cost of its jobs, and how to seed its salts.

import { wrap } from '../determinism/patching.ts';
import { type Internal, load } from '../internals.ts';

export type JobCost = (name: string, args: readonly Internal[]) => number;

interface KnownPackage {
  readonly name: RegExp;
  /** Rust's standard library imports I/O functions even if the add-on only computes. */
  readonly isPure?: boolean;
  readonly costNs?: JobCost;
  /** Replaces the host's randomness. */
  readonly seed?: (exports: Internal) => void;
}

const COST_NS = { job: 100_000, byte: 2, bcryptRound: 60_000, argon2Block: 500 } as const;
const SALT_BYTES = 16;

const PACKAGES: readonly KnownPackage[] = [
  { name: /^bcrypt$/, costNs: (_name, [, salt]) => bcryptNs(roundsIn(salt)) },
  {
    name: /^argon2$/,
    costNs: (_name, [first, , older]) =>
      argon2Ns(first?.m ?? older?.memoryCost, first?.t ?? older?.timeCost),
  },
  {
    name: /^@node-rs\/bcrypt(-|$)/,
    isPure: true,
    costNs: (name, [, second]) => bcryptNs(name === 'hash' ? (second ?? 12) : roundsIn(second)),
    seed: seedBcrypt,
  },
  {
    name: /^@node-rs\/argon2(-|$)/,
    isPure: true,
    costNs(name, [first, options]) {
      if (name !== 'verify') return argon2Ns(options?.memoryCost, options?.timeCost);
      return argon2Ns(/\bm=(\d+)/.exec(first)?.[1], /\bt=(\d+)/.exec(first)?.[1]);
    },
    seed: seedArgon2,
  },
  { name: /^@node-rs\/(crc32|xxhash)(-|$)/, isPure: true },
];

export function knownPackage(name: string | undefined): KnownPackage | undefined {
  return PACKAGES.find((known) => known.name.test(name ?? ''));
}

export const costBySize: JobCost = (_name, args) =>
  args.reduce((ns, arg) => ns + COST_NS.byte * (arg?.byteLength ?? 0), COST_NS.job);

function roundsIn(hash: unknown): number {
  return Number(/^\$2\w?\$(\d\d)\$/.exec(String(hash))?.[1] ?? 0);
}

/** A job with an invalid number of rounds fails at once. */
function bcryptNs(rounds: number): number {
  return COST_NS.bcryptRound * 2 ** (rounds <= 31 ? rounds : 0);
}

/** The defaults are those of @node-rs/argon2. */
function argon2Ns(kibibytes: unknown = 19_456, passes: unknown = 2): number {
  return COST_NS.argon2Block * Number(kibibytes) * Number(passes) || COST_NS.job;
}

function newSalt(): Buffer {
  return load('crypto').randomBytes(SALT_BYTES);
}

function seedArgon2(exports: Internal): void {
  for (const name of Object.keys(exports).filter((key) => key.startsWith('hash'))) {
    wrap(exports, name, (call, [password, options, ...rest]) =>
      call([password, { ...options, salt: options?.salt ?? newSalt() }, ...rest]),
    );
  }
}

function seedBcrypt(exports: Internal): void {
  for (const name of ['hash', 'hashSync']) {
    wrap(exports, name, (call, [password, rounds, salt, ...rest]) =>
      call([password, rounds, salt ?? newSalt(), ...rest]),
    );
  }
  // The last of a salt's 22 characters has only four valid values, one of which is a dot.
  const reseed = (salt: string): string =>
    salt.replace(/[./\w]{22}/, `${newSalt().toString('base64').slice(0, 21)}.`.replace(/\+/g, '.'));
  wrap(exports, 'genSaltSync', (call) => reseed(call()));
  wrap(exports, 'genSalt', (call) => call().then(reseed));
}
