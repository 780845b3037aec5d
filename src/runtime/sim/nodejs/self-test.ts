// Checks that this version of Node.js can be simulated. Its private interfaces may change in any
// release, and a replacement that no longer takes effect would go unnoticed.

import { CapabilityError } from '../../../base/errors.ts';
import type { FileSettings } from './file-device.ts';
import type { TcpSettings } from './tcp-protocol.ts';
import { ProgramThread, threadsStopped } from './thread.ts';

const TESTED_MAJORS: readonly number[] = [20, 22, 24];
const CHECKS: readonly string[] = ['fence', 'timers', 'crypto', 'files', 'tcp'];
const TURNS_MAX = 20;

let result: Promise<void> | undefined;

/** Runs once for each thread. Rejects with a `CapabilityError`. */
export function checkNodeSupport(): Promise<void> {
  result ??= selfTest();
  return result;
}

export function checkNodeVersion(version: string): void {
  if (TESTED_MAJORS.includes(Number.parseInt(version, 10))) return;
  throw new CapabilityError({
    message: `Node.js programs cannot be simulated on Node.js ${version}`,
    hint: `run Ordeal with a tested version (${TESTED_MAJORS.join(', ')}), or use --runtime process or docker`,
  });
}

async function selfTest(): Promise<void> {
  checkNodeVersion(process.versions.node);
  const thread = new ProgramThread(
    {
      command: { file: '', args: [], env: {}, cwd: '/data' },
      hostname: 'self-test',
      ip: '127.0.0.1',
      seed: [1, 2, 3],
      settings: {
        tcp: { hosts: {} } satisfies TcpSettings,
        files: { roots: ['/data'] } satisfies FileSettings,
      },
      hasInput: false,
      hasMessages: false,
      isSelfTest: true,
    },
    {},
  );
  const problem = await findProblem(thread).finally(() => thread.stop());
  await threadsStopped();
  if (problem === null) return;
  throw new CapabilityError({
    message: `the simulator's self-test failed on Node.js ${process.versions.node}: ${problem}`,
    hint: 'try another release of Node.js, or use --runtime process or docker',
  });
}

/** Gives the probe turns until it waits for a device. */
async function findProblem(thread: ProgramThread): Promise<string | null> {
  const missing = new Set(CHECKS);
  let nowNs = 0;
  for (let turn = 0; turn < TURNS_MAX && Number.isFinite(nowNs); turn++) {
    const [commands, stop] =
      thread.runTurn([nowNs, nowNs / 1e6, turn, [], undefined]) ?? (await thread.finishTurn());
    for (const [kind, value] of commands) missing.delete(kind === 'stdout' ? value : kind);
    if (stop[0] === 'broken' || stop[0] === 'stuck') return stop[1];
    if (stop[0] === 'call') missing.delete(stop[1]);
    if (stop[0] !== 'idle') break;
    nowNs = stop[1];
  }
  return missing.size === 0 ? null : `these checks failed: ${[...missing].join(', ')}`;
}
