// Runs a command in a container, beside what runs there.

import type { Duplex } from 'node:stream';
import type Docker from 'dockerode';
import { CommandExitError, explainCommand } from '../../system/explain-command.ts';
import { createDemultiplexer } from './demultiplex.ts';

/**
 * The engine does not mark the end of a command's output, so a closed connection looks like it. A
 * command that has a shell prints this last.
 */
const END_MARK = '[ordeal: end of output]';

/** The words are passed in variables: `pgrep -f` and `pkill -f` must not match the wrapper. */
function withEndMark(shell: string, argv: readonly string[]): Docker.ExecCreateOptions {
  const names = argv.map((_, index) => `_word${index}`);
  const restore = `set -- ${names.map((name) => `"$${name}"`).join(' ')}; unset ${names.join(' ')}`;
  const script = `${restore} _script; "$@"; code=$?; printf %s '${END_MARK}'; exit $code`;
  return {
    Cmd: [shell, '-c', 'eval "$_script"'],
    Env: [`_script=${script}`, ...names.map((name, index) => `${name}=${argv[index]}`)],
  };
}

/** Resolves to what it printed; see `Servers.execute`. */
export async function runInside(
  container: Docker.Container,
  argv: readonly string[],
  signal: AbortSignal,
  onStderr?: (text: string) => void,
): Promise<string> {
  signal.throwIfAborted();
  const [program = ''] = argv;
  const hasShell = ['sh', '/bin/sh'].includes(program);
  const execution = await container.exec({
    ...(hasShell ? withEndMark(program, argv) : { Cmd: [...argv] }),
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
