// Seeds `crypto` and Web Crypto, and runs their jobs on this thread. OpenSSL's generator cannot be
// seeded, so each operation that uses it is either computed from the seed or refused.

import { binding, type Internal, replace, replaceIfPresent } from '../internals.ts';
import type { Kernel } from '../kernel.ts';
import { threadPoolOf } from '../thread-pool.ts';
import { type Entropy, installKeyExchange, keyJobs } from './crypto-keys.ts';
import { installSignStreams, signJob } from './crypto-signatures.ts';
import { cryptoJobNs } from './job-times.ts';
import { beforeLoad, wrap } from './patching.ts';
import { asOrdinaryJob, operationError } from './web-crypto.ts';

/** Computes a job's result from its arguments. `runNative` returns OpenSSL's result. */
type Job = (args: Internal[], runNative: () => Internal) => unknown;

/** Jobs that use no randomness. Unknown ones, which a newer Node.js may add, are refused. */
const PURE_JOB =
  /(KeyExport|Bits|Shake|^(AESCipher|ChaCha20Poly1305Cipher|Hash|HKDF|Hmac|KangarooTwelve|Kmac|PBKDF2|Scrypt|Argon2|CheckPrime|KEMDecapsulate))Job$/;

const REFUSED_JOBS: Readonly<Record<string, string>> = {
  DhKeyPairGenJob: 'generating a Diffie-Hellman key',
  DsaKeyPairGenJob: 'generating a DSA key',
  KEMEncapsulateJob: 'crypto.encapsulate',
  RandomPrimeJob: 'crypto.generatePrime',
};

export function installCrypto(kernel: Kernel): void {
  const native = binding('crypto');
  const entropy = createEntropy(kernel);
  const randomFillSync = (target: Internal, offset: number, size: number): void => {
    const start = (target.byteOffset ?? 0) + offset;
    new Uint8Array(target.buffer ?? target, start, size).set(entropy.bytes(size));
  };
  replaceIfPresent(native, { randomFillSync });
  const jobs: Record<string, Job> = {
    ...keyJobs(entropy),
    SignJob: (args, runNative) => signJob(entropy, args, runNative()),
    RandomBytesJob: ([target, offset, size]) => randomFillSync(target, offset, size),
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
    replace(native, { [name]: defineJob(kernel, name, jobs[name] ?? fallback) });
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

function defineJob(kernel: Kernel, name: string, compute: Job): unknown {
  const {
    [name]: NativeJob,
    kCryptoJobSync,
    kCryptoJobAsync,
    kCryptoJobWebCrypto,
  } = binding('crypto');
  const pool = threadPoolOf(kernel);
  return class {
    declare ondone: (error: unknown, result: unknown) => void;
    readonly #mode: number;
    readonly #typicalNs: number;
    readonly #outcome: [error: unknown, result: unknown];

    // The result is computed here, because the caller may reuse its buffers after the call.
    constructor(mode: number, ...parameters: unknown[]) {
      this.#mode = mode;
      if (![kCryptoJobSync, kCryptoJobAsync, kCryptoJobWebCrypto].includes(mode)) {
        throw kernel.refuse(`mode ${mode} of crypto's ${name}`);
      }
      const web = mode === kCryptoJobWebCrypto ? asOrdinaryJob(name, parameters) : null;
      const args = web?.args ?? parameters;
      const job = new NativeJob(kCryptoJobSync, ...args);
      this.#typicalNs = cryptoJobNs(name, args);
      const runNative = (): unknown => {
        const [error, result] = job.run();
        if (error !== undefined) throw error;
        return result;
      };
      try {
        const result = compute(args, runNative);
        this.#outcome = [undefined, web ? web.convert(result) : result];
      } catch (error) {
        this.#outcome = [error, undefined];
      }
    }

    run(): unknown {
      if (this.#mode === kCryptoJobSync) return this.#outcome;
      const [error, result] = this.#outcome;
      if (this.#mode === kCryptoJobAsync) {
        return void pool.run(this.#typicalNs, () => this.ondone(error, result));
      }
      return new Promise((resolve, reject) =>
        pool.run(this.#typicalNs, () => (error ? reject(operationError(error)) : resolve(result))),
      );
    }
  };
}
