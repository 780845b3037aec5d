// Networks that live as long as a process does that was started in them. All that is in them goes
// with them, also where the harness is killed: that process reads from a pipe which then ends.

import { type ChildProcessWithoutNullStreams, spawn } from 'node:child_process';
import { once } from 'node:events';
import { builtFile } from '../../base/built-files.ts';
import { toolEnvironment } from '../host/host-tools.ts';
import { withDeadline } from '../host/with-deadline.ts';
import { type Agent, talkTo } from '../sandbox/agent.ts';
import type { AgentEars, AgentLine } from '../sandbox/channel.ts';
import { Household } from '../sandbox/household.ts';
import { networkOf } from '../sandbox/neighbours.ts';
import { runTool } from '../sandbox/run-tool.ts';
import { TRACING_HEAP_MEBIBYTES } from '../sandbox/tracing/protocol.ts';
import { type Marks, markOf } from './leftovers.ts';

/** Ends what is around it first, which takes its time on a busy disk. */
const END_DEADLINE_MS = 30_000;
const NEW_NETWORK = ['unshare', '--net'];

/** A network with nothing in it. */
export interface EmptyNetwork {
  readonly pid: number;
  /** Runs a tool in there; see `runTool`. */
  readonly run: (argv: readonly string[], stdin?: string) => Promise<string>;
  release(): Promise<void>;
}

/** `run` is whose it is. Rejects with an error that says why there can be none. */
export async function openNetwork(run: string): Promise<EmptyNetwork> {
  const child = startDetached([...NEW_NETWORK, 'cat'], markOf(run));
  let complaint = '';
  child.stderr.on('data', (chunk) => {
    complaint += String(chunk);
  });
  child.stdin.write('.');
  // What comes back was written by a program that is inside.
  const isThere = await Promise.race([
    once(child.stdout, 'data').then(() => true),
    once(child, 'close').then(() => false),
  ]);
  if (!isThere) throw new Error(complaint.trim());
  const pid = Number(child.pid);
  return {
    pid,
    run: (argv, stdin) => runTool([...enter(pid), ...argv], stdin),
    release: () => end(child),
  };
}

/** Words before a command that put it into the network of a process. */
export function enter(pid: number): readonly string[] {
  return ['nsenter', `--net=/proc/${pid}/ns/net`];
}

/** The agent of a node, in a network of its own. */
export interface LocalAgent {
  readonly agent: Agent;
  readonly pid: number;
  /** As the kernel names it. */
  readonly network: string;
  /** Ends all processes in the network and removes the folder. Rejects where that fails. */
  release(): Promise<void>;
}

/** The folder that the marks name goes when the agent does; `where` is for messages. */
export async function startAgent(marks: Marks, where: string, traces = false): Promise<LocalAgent> {
  const { ORDEAL_FOLDER: folder } = marks;
  const outside = networkOf('self') ?? '';
  const words = ['--keep', folder, '--outside', outside];
  const heap = `--max-old-space-size=${traces ? TRACING_HEAP_MEBIBYTES : 64}`;
  const program = [process.execPath, heap, builtFile('agent.mjs'), ...words];
  const child = startDetached([...NEW_NETWORK, ...program], {
    ...marks,
    // The usual place is root's; there is no second iptables in here that it could guard against.
    XTABLES_LOCKFILE: `${folder}/xtables.lock`,
  });
  const agent = talkTo(lineOf(child, 'its agent exited'), where);
  await agent.ready();
  const pid = Number(child.pid);
  const network = networkOf(pid) ?? '';
  return {
    agent,
    pid,
    network,
    async release() {
      agent.close();
      await end(child);
      // Whatever kept the agent from it, here is a second try.
      if (child.exitCode !== 0) await new Household(network, null, folder).dissolve();
    },
  };
}

/** `exitReason` is reported when the child ends. */
export function lineOf(child: ChildProcessWithoutNullStreams, exitReason: string): AgentLine {
  return {
    write: (text) => void child.stdin.write(text),
    close: () => void child.stdin.end(),
    listen({ output, complaint, lost }: AgentEars): void {
      child.stdout.setEncoding('utf8').on('data', output);
      child.stderr.setEncoding('utf8').on('data', complaint);
      child.on('close', () => lost(exitReason));
    },
  };
}

export function startDetached(
  [program = '', ...words]: readonly string[],
  variables: NodeJS.ProcessEnv,
): ChildProcessWithoutNullStreams {
  const child = spawn(program, words, {
    env: { ...toolEnvironment(), ...variables },
    // A process group of its own: Ctrl-C is for the harness.
    detached: true,
    stdio: 'pipe',
  });
  for (const stream of [child, child.stdin]) stream.on('error', () => undefined);
  return child;
}

/** Closes a child's stdin, and waits for it to exit. */
export async function end(child: ChildProcessWithoutNullStreams): Promise<void> {
  if (child.exitCode !== null || child.signalCode !== null) return;
  const ended = once(child, 'exit');
  child.stdin.end();
  await withDeadline(ended, END_DEADLINE_MS, 'the end of a network').catch(() => {
    child.kill('SIGKILL');
  });
}
