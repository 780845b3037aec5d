// Seeds `crypto` and Web Crypto, and runs their jobs on this thread. OpenSSL's generator cannot be
// seeded, so each operation that uses it is either computed from the seed or refused.

import { binding, type Internal, replace } from '../internals.ts';
import type { Kernel } from '../kernel.ts';
import { type Entropy, installKeyExchange, keyJobs } from './crypto-keys.ts';
import { installSignStreams, signJob } from './crypto-signatures.ts';
import { JOB_NS } from './off-thread.ts';
import { beforeLoad, wrap } from './patching.ts';

/** Computes a job's result from its arguments. `runNative` returns OpenSSL's result. */
type Job = (args: Internal[], runNative: () => Internal) => unknown;

/** Jobs that use no randomness. Unknown ones, which a newer Node.js may add, are refused. */
const PURE_JOB =
  /(KeyExport|Bits|^(AESCipher|ChaCha20Poly1305Cipher|Hash|HKDF|Hmac|Kmac|PBKDF2|Scrypt|Argon2|CheckPrime|KEMDecapsulate))Job$/;

const REFUSED_JOBS: Readonly<Record<string, string>> = {
  DhKeyPairGenJob: 'generating a Diffie-Hellman key',
  DsaKeyPairGenJob: 'generating a DSA key',
  KEMEncapsulateJob: 'crypto.encapsulate',
  RandomPrimeJob: 'crypto.generatePrime',
};

export function installCrypto(kernel: Kernel): void {
  const native = binding('crypto');
  const entropy = createEntropy(kernel);
  const jobs: Record<string, Job> = {
    ...keyJobs(entropy),
    SignJob: (args, runNative) => signJob(entropy, args, runNative()),
    RandomBytesJob: ([target, offset, size]) => {
      const start = (target.byteOffset ?? 0) + offset;
      new Uint8Array(target.buffer ?? target, start, size).set(entropy.bytes(size));
    },
    RSACipherJob: ([mode], runNative) => {
      if (mode === native.kWebCryptoCipherEncrypt) throw kernel.refuse('RSA-OAEP encryption');
      return runNative();
    },
  };
  for (const name of Object.keys(native).filter((key) => key.endsWith('Job'))) {
    const fallback: Job = (_args, runNative) => {
      if (!PURE_JOB.test(name)) throw kernel.refuse(REFUSED_JOBS[name] ?? `crypto's ${name}`);
      return runNative();
    };
    replace(native, { [name]: defineJob(kernel, native[name], jobs[name] ?? fallback) });
  }
  wrap(native, 'publicEncrypt', () => {
    throw kernel.refuse('crypto.publicEncrypt');
  });
  installKeyExchange(entropy);
  beforeLoad('internal/crypto/sig', () => installSignStreams(entropy));
}

function createEntropy(kernel: Kernel): Entropy {
  const next = kernel.random('crypto');
  return {
    bytes(size: number): Buffer {
      const words = new Uint32Array(Math.ceil(size / 4));
      for (let index = 0; index < words.length; index++) words[index] = next();
      return Buffer.from(words.buffer, 0, size);
    },
    refuse: (what) => kernel.refuse(what),
  };
}

function defineJob(kernel: Kernel, NativeJob: Internal, compute: Job): unknown {
  const { kCryptoJobSync, kCryptoJobAsync } = binding('crypto');
  return class {
    declare ondone: (error: unknown, result: unknown) => void;
    readonly #isSync: boolean;
    readonly #outcome: [error: unknown, result: unknown];

    // The result is computed here, because the caller may reuse its buffers after the call.
    constructor(mode: number, ...args: unknown[]) {
      this.#isSync = mode === kCryptoJobSync;
      if (!this.#isSync && mode !== kCryptoJobAsync) {
        throw kernel.refuse(`Web Crypto on Node.js ${process.version}`);
      }
      const job = new NativeJob(kCryptoJobSync, ...args);
      const runNative = (): unknown => {
        const [error, result] = job.run();
        if (error !== undefined) throw error;
        return result;
      };
      try {
        this.#outcome = [undefined, compute(args, runNative)];
      } catch (error) {
        this.#outcome = [error, undefined];
      }
    }

    run(): unknown {
      if (this.#isSync) return this.#outcome;
      return void kernel.later(JOB_NS, () => this.ondone(...this.#outcome));
    }
  };
}
