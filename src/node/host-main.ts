// The program that runs in a container or as a local process: one node of a bundled system, or of
// one of the user's own. Its only argument is `--config` with a `HostConfig` as JSON. Bundled into
// one file by scripts/build.mjs.

import { readFileSync } from 'node:fs';
import { findSystem } from '../../systems/index.ts';
import { hostWallMs } from '../base/clock.ts';
import { messageOf } from '../base/errors.ts';
import type { Json } from '../base/json.ts';
import { placeInProgram } from '../base/stack.ts';
import { type HostConfig, runHost } from './host.ts';
import { openProgram, type PackedProgram } from './own-program.ts';
import { createStdioTransport } from './stdio-transport.ts';
import { createTcpTransport } from './tcp-transport.ts';
import type { Transport } from './transport.ts';
import type { CreateProgram } from './types.ts';

const config = JSON.parse(process.argv[process.argv.indexOf('--config') + 1] ?? '') as HostConfig;

// The log goes where the messages do not.
const stream = config.transport.kind === 'stdio' ? process.stderr : process.stdout;

function writeLog(event: string, fields: Readonly<Record<string, Json>>): void {
  stream.write(`${JSON.stringify({ wall: Math.round(hostWallMs()), event, ...fields })}\n`);
}

function crash(error: unknown): never {
  const stack = error instanceof Error ? (error.stack ?? '') : '';
  const at = placeInProgram(error);
  writeLog('crash', { error: messageOf(error), ...(at === null ? {} : { at }), stack });
  process.exit(1);
}

function createTransport(): Transport {
  if (config.transport.kind === 'stdio') {
    return createStdioTransport(() => process.exit(0));
  }
  return createTcpTransport({ id: config.id, ...config.transport, log: writeLog });
}

process.on('uncaughtException', crash);
process.on('unhandledRejection', crash);
// Ctrl-C reaches the whole process group; the harness decides when nodes end.
process.on('SIGINT', () => undefined);

async function findProgram(): Promise<CreateProgram> {
  if (config.program !== null) {
    return openProgram(JSON.parse(readFileSync(config.program, 'utf8')) as PackedProgram);
  }
  const implementation = findSystem(config.system)?.implementation;
  if (implementation?.kind === 'program') return implementation.create;
  throw new Error(`unknown hosted node ${config.system}`);
}

await runHost(config, await findProgram(), createTransport(), writeLog, crash);
