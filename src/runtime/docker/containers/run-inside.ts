// Runs a command in a container, beside what runs there.

import type { Duplex } from 'node:stream';
import type Docker from 'dockerode';
import { CommandExitError, explainCommand } from '../../../system/explain-command.ts';
import { createDemultiplexer } from '../engine/demultiplex.ts';

/**
 * The engine does not mark the end of a command's output, so a closed connection looks like it. A
 * command that has a shell prints this last.
 */
const END_MARK = '[ordeal: end of output]';
const SHELL = '/bin/sh';

/** The words are passed in variables: `pgrep -f` and `pkill -f` must not match the wrapper. */
function withEndMark(shell: string, argv: readonly string[]): Docker.ExecCreateOptions {
  const names = argv.map((_, index) => `_word${index}`);
  const restore = `set -- ${names.map((name) => `"$${name}"`).join(' ')}; unset ${names.join(' ')}`;
  const script = `${restore} _script; (exec "$@"); code=$?; printf %s '${END_MARK}'; exit $code`;
  return {
    Cmd: [shell, '-c', 'eval "$_script"'],
    Env: [`_script=${script}`, ...names.map((name, index) => `${name}=${argv[index]}`)],
  };
}

/** Whether the container has a shell that would pass its environment on unchanged. */
export async function canMarkOutput(
  container: Docker.Container,
  signal: AbortSignal,
): Promise<boolean> {
  const { Config: config } = await container.inspect();
  // Some shells drop variables with names such as `discovery.type`.
  if ((config.Env ?? []).some((entry) => !/^[a-z_]\w*(=|$)/i.test(entry))) return false;
  try {
    await runInside(container, [SHELL, '-c', ':'], signal);
    return true;
  } catch (error) {
    signal.throwIfAborted();
    // Engines report a missing program in different ways. A stopped container proves nothing.
    const { State: state } = await container.inspect();
    if (!state.Running || state.Paused) throw error;
    return false;
  }
}

export function isShellCommand([program]: readonly string[]): boolean {
  return program === 'sh' || program === SHELL;
}

/** Resolves to its stdout; see `Servers.execute`. With `hasShell`, cut output is always detected. */
export async function runInside(
  container: Docker.Container,
  argv: readonly string[],
  signal: AbortSignal,
  onStderr?: (text: string) => void,
  hasShell: boolean = isShellCommand(argv),
): Promise<string> {
  signal.throwIfAborted();
  const execution = await container.exec({
    ...(hasShell ? withEndMark(argv[0] === 'sh' ? 'sh' : SHELL, argv) : { Cmd: [...argv] }),
    AttachStdout: true,
    AttachStderr: true,
  });
  const stream: Duplex = await execution.start({ hijack: true, stdin: false });
  const said = { stdout: [] as Buffer[], stderr: [] as Buffer[] };
  const textOf = (kind: keyof typeof said): string => Buffer.concat(said[kind]).toString();
  let isWhole = true;
  await new Promise<void>((resolve, reject) => {
    const give = (): void => {
      stream.destroy();
      reject(signal.reason);
    };
    signal.addEventListener('abort', give, { once: true });
    const take = createDemultiplexer((kind, content) => void said[kind].push(Buffer.from(content)));
    stream.on('data', (chunk: Buffer) => {
      isWhole = take(chunk);
    });
    stream.on('error', reject);
    if (signal.aborted) give();
    stream.on('close', () => {
      signal.removeEventListener('abort', give);
      resolve();
    });
  });
  const { ExitCode: code } = await execution.inspect();
  onStderr?.(textOf('stderr'));
  const stdout = textOf('stdout');
  if (code) throw new CommandExitError(argv, code, stdout.replace(END_MARK, ''), textOf('stderr'));
  if (code === 0 && (hasShell ? stdout.includes(END_MARK) : isWhole))
    return stdout.replace(END_MARK, '');
  throw explainCommand(argv, 'lost its output: the connection to the engine was closed', '');
}
