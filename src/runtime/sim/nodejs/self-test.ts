// Checks that this version of Node.js can be simulated. Its private interfaces may change in any
// release, and a replacement that no longer takes effect would go unnoticed.

import { CapabilityError } from '../../../base/errors.ts';
import { NODE_LINKER_HINT } from '../../../base/node-package.ts';
import { FileFailure } from '../files/calls.ts';
import { ChangeLog } from '../files/change-log.ts';
import type { FileView } from '../files/types.ts';
import type { FileCommand, FileEvent } from './file-device.ts';
import { localIdentity } from './identity.ts';
import type { Command, Turn, WorkerEvent } from './protocol.ts';
import type { TcpCommand, TcpEvent } from './tcp-protocol.ts';
import { ProgramThread, threadsStopped } from './thread.ts';
import { TESTED_MAJORS } from './versions.ts';

const TURNS_MAX = 200;
/** A file has no entries, so a call that escapes the simulation cannot write to the host. */
const DIRECTORY = '/dev/null/self-test';
const DISK_FULL = new FileFailure('ENOSPC');

let result: Promise<void> | undefined;

/** Runs once for each thread. Rejects with a `CapabilityError`. */
export function checkNodeSupport(): Promise<void> {
  result ??= selfTest();
  return result;
}

async function selfTest(): Promise<void> {
  const thread = new ProgramThread(
    {
      command: { file: '', args: [], env: {}, cwd: DIRECTORY },
      identity: localIdentity(0),
      startNs: 0,
      hostname: 'self-test',
      ip: '127.0.0.1',
      seed: [1, 2, 3],
      settings: {
        tcp: null,
        files: {
          aliases: [],
          routes: [{ path: '/', local: '/', isConstant: true }, { path: DIRECTORY }],
          changes: new ChangeLog().memory,
        } satisfies FileView,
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
  if ('pnp' in process.versions && problem.includes('Cannot find module')) {
    throw new CapabilityError({
      message: "Node.js programs cannot be simulated with Yarn Plug'n'Play",
      hint: NODE_LINKER_HINT,
    });
  }
  throw new CapabilityError({
    message: `the simulator's self-test failed on Node.js ${process.versions.node}: ${problem}`,
    hint: `update Ordeal, try an earlier release of Node.js (tested: ${TESTED_MAJORS.join(', ')}), or use --runtime process or docker`,
  });
}

/** Runs the probe until it exits, and answers its device commands. */
async function findProblem(thread: ProgramThread): Promise<string | null> {
  let check = 'start-up';
  let detail = '';
  let nowNs = 0;
  let events: WorkerEvent[] = [];
  for (let count = 0; count < TURNS_MAX && Number.isFinite(nowNs); count++) {
    // Only file calls block and read the reply.
    const turn: Turn = [nowNs, nowNs / 1e6, count, events, DISK_FULL];
    const [commands, stop] = thread.runTurn(turn) ?? (await thread.finishTurn());
    for (const [kind, text] of commands) {
      if (kind === 'stdout') [check, detail] = [text, ''];
      if (kind === 'stderr') detail = ` (${text.split('\n')[0]})`;
    }
    if (stop[0] === 'broken' || stop[0] === 'stuck') return stop[1];
    if (stop[0] === 'exited' && stop[1] === 'exit code 0') return null;
    if (stop[0] === 'exited') break;
    events = commands.flatMap(answer);
    if (stop[0] === 'idle' && events.length === 0) nowNs = stop[1];
  }
  return `the check of ${check} did not pass${detail}`;
}

function answer([device, command]: Command): WorkerEvent[] {
  if (device === 'tcp') return echo(command as TcpCommand).map((event) => [device, event]);
  if (device !== 'files') return [];
  const { id } = command as Required<FileCommand>;
  return [[device, { id, result: DISK_FULL } satisfies FileEvent]];
}

function echo(command: TcpCommand): TcpEvent[] {
  if (command.type === 'connect') {
    return [{ type: 'connected', id: command.id, local: command.to, remote: command.to }];
  }
  if (command.type !== 'write') return [];
  const { id, bytes, confirm } = command;
  const data: TcpEvent = { type: 'data', id, bytes };
  return confirm ? [{ type: 'written', id }, data] : [data];
}
