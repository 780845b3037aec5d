// The program of the self-test. It prints the name of each check before running it, and exits with 0
// if all pass. self-test.ts provides its devices: a disk that is full, and a peer that echoes.

import { binding, type Internal, load } from './internals.ts';
import type { Kernel } from './kernel.ts';
import type { Program } from './run-program.ts';

const HOUR_MS = 3_600_000;
/** Too large for a write to complete at once. */
const LARGE_WRITE_BYTES = 512 * 1024;
/** Their patches are applied when they are first loaded. */
const PATCHED_MODULES = ['http', 'os', 'perf_hooks', 'tls', 'v8', 'vm', 'zlib'];

/** A check fails if it returns false, throws or never finishes. */
type Checks = Record<string, () => boolean | Promise<boolean>>;

/** Must be called before the bindings are replaced. */
export function createProbe(kernel: Kernel): Program {
  const { TCP: RealTcp } = binding('tcp_wrap');
  let samples = 0;
  const random = (purpose: string) => (): number => {
    // The duration of a job is seeded even if its result is not.
    if (purpose !== 'thread pool') samples++;
    return kernel.random(purpose)();
  };
  const main = async (): Promise<void> => {
    const checks: Checks = {
      'built-in modules': () => PATCHED_MODULES.every((name) => load(name)),
      ...fenceChecks(RealTcp),
      clocks: clocksAreVirtual,
      ...randomnessChecks(() => samples),
      'Web Crypto': webCryptoWorks,
      zlib: async () => (await promised(load('zlib').gzip, 'text')).length > 0,
      ...fileChecks(`${kernel.cwd()}/file`),
      'socket writes': socketEchoes,
    };
    for (const [name, check] of Object.entries(checks)) {
      kernel.output('stdout', Buffer.from(name));
      if (!(await check())) process.exit(1);
    }
    process.exit(0);
  };
  // Otherwise a check that never finishes would let the process end successfully.
  process.exitCode = 1;
  return { kernel: { ...kernel, random }, main };
}

function fenceChecks(RealTcp: Internal): Checks {
  const refused = (attempt: () => unknown) => () => failsWith('ERR_ORDEAL_REFUSED', attempt);
  const { SOCKET } = binding('tcp_wrap').constants;
  return {
    'refusal of real sockets': refused(() => new RealTcp(SOCKET).bind('127.0.0.1', 0)),
    'refusal of UDP': refused(() => load('dgram').createSocket('udp4')),
    'refusal of child processes': refused(() => new (load('child_process').ChildProcess)()),
  };
}

async function clocksAreVirtual(): Promise<boolean> {
  const read = (): number[] => [
    Date.now(),
    performance.now(),
    Number(process.hrtime.bigint()) / 1e6,
    Date.parse(load('internal/http').utcDate()),
    (globalThis as Internal).Temporal?.Now.instant().epochMilliseconds ?? Date.now(),
  ];
  const before = read();
  await load('timers/promises').setTimeout(HOUR_MS);
  return read().every((ms, index) => Math.round(ms - (before[index] as number)) === HOUR_MS);
}

function randomnessChecks(countSamples: () => number): Checks {
  const seeded = (use: (crypto: Internal) => unknown) => async (): Promise<boolean> => {
    const before = countSamples();
    await use(load('crypto'));
    return countSamples() > before;
  };
  return {
    'Math.random': seeded(() => Math.random()),
    'crypto.randomBytes': seeded((crypto) => promised(crypto.randomBytes, 16)),
    'crypto.randomFillSync': seeded((crypto) => crypto.randomFillSync(Buffer.alloc(16))),
    'crypto.randomInt': seeded((crypto) => crypto.randomInt(100)),
    'crypto.randomUUID': seeded((crypto) => crypto.randomUUID()),
    'crypto.getRandomValues': seeded((crypto) => crypto.getRandomValues(Buffer.alloc(16))),
    'crypto.generateKey': seeded((crypto) => crypto.generateKeySync('hmac', { length: 128 })),
  };
}

/** The steps with which `pg` authenticates. */
async function webCryptoWorks(): Promise<boolean> {
  const { subtle } = load('crypto');
  const [hash, salt] = ['SHA-256', Buffer.alloc(16)];
  const password = await subtle.importKey('raw', salt, 'PBKDF2', false, ['deriveBits']);
  const bits = await subtle.deriveBits(
    { name: 'PBKDF2', hash, salt, iterations: 1 },
    password,
    256,
  );
  const key = await subtle.importKey('raw', bits, { name: 'HMAC', hash }, false, ['sign']);
  return (await subtle.digest(hash, await subtle.sign('HMAC', key, salt))).byteLength === 32;
}

/** Each interface has its own fast paths in Node.js, and all must reach the simulated disk. */
function fileChecks(path: string): Checks {
  const fs = load('fs');
  const calls = { open: ['w'], stat: [], readdir: [], readFile: [], writeFile: ['text'] };
  const checks: Checks = {};
  for (const [name, rest] of Object.entries(calls)) {
    checks[`fs.${name}`] = async () =>
      (await failsWith('ENOSPC', () => fs[`${name}Sync`](path, ...rest))) &&
      (await failsWith('ENOSPC', () => promised(fs[name], path, ...rest))) &&
      (await failsWith('ENOSPC', () => fs.promises[name](path, ...rest)));
  }
  return checks;
}

async function socketEchoes(): Promise<boolean> {
  const socket = load('net').connect(1, '127.0.0.1');
  let missing = 0;
  for (const data of ['text', Buffer.alloc(LARGE_WRITE_BYTES)]) {
    await promised(socket.write.bind(socket), data);
    missing += data.length;
  }
  for await (const chunk of socket) {
    missing -= chunk.length;
    if (missing <= 0) break;
  }
  return missing === 0;
}

function promised(withCallback: Internal, ...args: unknown[]): Promise<Internal> {
  return load('util').promisify(withCallback)(...args);
}

/** Rethrows any other error. */
async function failsWith(code: string, attempt: () => unknown): Promise<boolean> {
  try {
    await attempt();
    return false;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === code) return true;
    throw error;
  }
}
