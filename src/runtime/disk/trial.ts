// A trial power loss for `ordeal doctor`. It sends the same requests as a run, while a stand-in for
// a node has a file open on the volume.

import { CapabilityError, messageOf } from '../../base/errors.ts';
import { type AgentLine, Channel } from '../sandbox/channel.ts';
import type { DiskClient } from './client.ts';

/** Its child stands in for the node's agent. Both exit when stdin closes. */
const WRITER = `const send = (id, ok, output) => console.log(JSON.stringify({ id, ok, output }));
const agent = child_process.spawn(process.execPath, ['-e', 'process.stdin.resume()']);
readline.createInterface({ input: process.stdin }).on('close', process.exit).on('line', (line) => {
  const { id } = JSON.parse(line);
  try {
    const file = fs.openSync(process.argv[1] + '/data', 'w');
    fs.writeSync(file, 'synced');
    fs.fsyncSync(file);
    fs.writeSync(file, 'unsynced');
    send(id, true, String(agent.pid));
  } catch (error) {
    send(id, false, error.message);
  }
});`;

/** It has its own network namespace, and the PID namespace of the file system's process. */
export interface TrialNode {
  readonly line: AgentLine;
  kill(): Promise<unknown>;
}

/** The arguments of `node` for a trial node that sees the volume at `directory`. */
export function trialArguments(directory: string): readonly string[] {
  return ['-e', WRITER, directory];
}

class Writer extends Channel<never> {
  /** Returns the pid of the agent. */
  async write(): Promise<number> {
    return Number(await this.ask({}, 'a write'));
  }
}

/** `path` is a mounted volume. Rejects with a `CapabilityError`. */
export async function tryPowerLoss(
  client: DiskClient,
  path: string,
  node: TrialNode,
): Promise<void> {
  const writer = new Writer(node.line, 'the trial node');
  try {
    await client.call('checkpoint', false);
    const outside = await client.call('outsideFiles', await writer.write());
    if (outside.length > 0) throw new Error('the node’s write bypassed the file system');
    await client.call('holdSyncs', [path]);
    await node.kill();
    const { fileCount } = await client.call('cutPower', [path], 'lost');
    if (fileCount === 0) throw new Error('an unsynced write was not lost');
  } catch (error) {
    throw trialFailed(error);
  } finally {
    writer.close();
  }
}

function trialFailed(cause: unknown): CapabilityError {
  return new CapabilityError({
    message: `a trial power loss failed: ${messageOf(cause)}`,
    hint: 'use another runtime for storage faults, and report this with the output of `uname -r` and `mount --version`',
    cause,
  });
}
