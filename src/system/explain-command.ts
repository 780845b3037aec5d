// Why a command that was run on a node came to nothing, in a line.

import { HookError } from '../base/errors.ts';
import { clip, sanitize } from '../base/text.ts';
import type { NodeId } from '../node/types.ts';

const COMPLAINT_LENGTH_MAX = 300;

/** Of nodes that are programs of Ordeal's kind, in any runtime. */
export function noCommands(node: NodeId): HookError {
  return new HookError({
    message: `${node} cannot run commands: it is a hosted node or a Maelstrom program`,
    hint: "send it a message: request({ type: '…' })",
  });
}

/** `how` goes on after the command's name: `exited with code 1`. */
export function explainCommand(argv: readonly string[], how: string, complaint: string): Error {
  const [line = ''] = complaint.trim().split('\n').slice(-1);
  const words = line === '' ? '' : `: ${clip(sanitize(line), COMPLAINT_LENGTH_MAX)}`;
  return new Error(`${argv[0] ?? 'nothing'} ${how}${words}`);
}

/** A command ran, and ended with an exit code other than 0. */
export class CommandExitError extends Error {
  readonly exitCode: number;
  readonly stdout: string;

  constructor(argv: readonly string[], exitCode: number, stdout: string, stderr: string) {
    super(explainCommand(argv, `exited with code ${exitCode}`, stderr).message);
    this.exitCode = exitCode;
    this.stdout = stdout;
  }
}
