import { spawnSync } from 'node:child_process';
import { Readable } from 'node:stream';
import { expect, it } from 'vitest';
import { canMarkOutput, runInside } from '../../../../src/runtime/docker/containers/run-inside.ts';

/** Runs the command on this machine, and delivers at most `bytes` of its output. */
function run(script, bytes = 255, hasShell = undefined) {
  const exec = async ({ Cmd: [program, ...words], Env = [] }) => {
    const { stdout, status } = spawnSync('env', [...Env, program, ...words]);
    const frames =
      bytes === 0 ? [] : [Buffer.of(1, 0, 0, 0, 0, 0, 0, stdout.length), stdout.subarray(0, bytes)];
    return {
      start: async () => Readable.from(frames),
      inspect: async () => ({ ExitCode: status }),
    };
  };
  const argv = Array.isArray(script) ? script : ['sh', '-c', script];
  return runInside({ exec }, argv, new AbortController().signal, undefined, hasShell);
}

it('returns the output and the exit code of a shell command', async () => {
  expect(await run('echo 60; exec echo 40')).toBe('60\n40\n');
  await expect(run('exit 3')).rejects.toThrow('exited with code 3');
});

it.each([0, 3])('rejects output that ends after %i bytes', async (bytes) => {
  await expect(run('echo 60; echo 40', bytes)).rejects.toThrow('lost its output');
});

it('gives up on a command whose time ends while the engine starts it', async () => {
  const limit = new AbortController();
  const stream = new Readable({ read: () => undefined });
  const start = async () => {
    limit.abort(new Error('too late'));
    return stream;
  };
  const outcome = runInside({ exec: async () => ({ start }) }, ['sleep'], limit.signal).catch(
    String,
  );
  await new Promise(setImmediate);
  expect(stream.destroyed).toBe(true);
  expect(await outcome).toContain('too late');
});

it('rejects the output of a command without a shell if it ends inside a frame', async () => {
  expect(await run(['echo', '6040'])).toBe('6040\n');
  await expect(run(['echo', '6040'], 2)).rejects.toThrow('lost its output');
});

it('keeps a script out of the command line of its wrapper, where pgrep -f would match it', async () => {
  expect(await run('exec cat /proc/$PPID/cmdline # worker')).not.toContain('worker');
  expect(await run(['sh', '-c', 'printf "[%s]" "$@"', 'sh', '', `a='"\n$b`])).toBe(`[][a='"\n$b]`);
});

it('rejects output that ends between frames while the command still runs', async () => {
  const exec = async () => ({
    start: async () => Readable.from([]),
    inspect: async () => ({ ExitCode: null }),
  });
  const { signal } = new AbortController();
  await expect(runInside({ exec }, ['psql'], signal)).rejects.toThrow('lost its output');
});

it('rejects output of any command that ends between frames, if the container has a shell', async () => {
  // The shell's own `echo` would interpret the backslash.
  expect(await run(['echo', 'a\\tb'], 255, true)).toBe('a\\tb\n');
  await expect(run(['echo', '6040'], 0, true)).rejects.toThrow('lost its output');
});

it.each([
  ['a shell', 0, 'A=1', true],
  ['no shell', 126, 'A=1', false],
  ['a variable that a shell would drop', 0, 'discovery.type=single', false],
])(
  'decides whether to mark the output in a container with %s',
  async (_, ExitCode, variable, expected) => {
    const mark = Buffer.from('[ordeal: end of output]');
    const container = {
      inspect: async () => ({ Config: { Env: [variable] }, State: { Running: true } }),
      exec: async () => ({
        start: async () => Readable.from([Buffer.of(1, 0, 0, 0, 0, 0, 0, mark.length), mark]),
        inspect: async () => ({ ExitCode }),
      }),
    };
    expect(await canMarkOutput(container, new AbortController().signal)).toBe(expected);
  },
);
