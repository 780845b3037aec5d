// Builds with BuildKit through the `docker` command. BuildKit needs a session with its client, in
// which the command also supplies the user's registry credentials.

import { spawn } from 'node:child_process';
import type { Readable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { clip } from '../../../base/text.ts';
import type { Engine } from '../engine/engine.ts';
import { IMAGE_DEADLINE_MS } from '../engine/engine-progress.ts';

/** From this version on, the command needs the buildx plugin for BuildKit. */
const FIRST_WITHOUT_BUILDKIT = 23;
const VERSION_DEADLINE_MS = 20_000;
const OUTPUT_KEPT = 16 * 1024;

const BUILDKIT_SYNTAX = [
  /^[^\S\r\n]*(RUN|COPY|ADD)(\s+--\S+)*\s+--(mount|network|security|chmod|link|parents|exclude|checksum)\b/im,
  /^[^\S\r\n]*(RUN|COPY|ADD)\s(.*\s)?<<-?["']?\w/im,
  /^[^\S\r\n]*FROM\s+--platform=\$/im,
];

/** Whether a Dockerfile has syntax that the engine's classic builder rejects. */
export function needsBuildKit(dockerfile: string): boolean {
  const joined = dockerfile.replace(/\\\r?\n/g, ' ');
  return BUILDKIT_SYNTAX.some((pattern) => pattern.test(joined));
}

/** The arguments that start a BuildKit build, or why there can be none. */
export type BuildKit = { readonly words: readonly string[] } | { readonly reason: string };

export async function findBuildKit(variables: NodeJS.ProcessEnv): Promise<BuildKit> {
  if (/^(0|false)$/i.test(variables['DOCKER_BUILDKIT'] ?? '')) {
    return { reason: 'DOCKER_BUILDKIT disables BuildKit' };
  }
  const { execa } = await import('execa');
  const ask = (...words: string[]): Promise<string | null> =>
    execa('docker', words, { env: variables, extendEnv: false, timeout: VERSION_DEADLINE_MS }).then(
      ({ stdout }) => stdout,
      () => null,
    );
  const [, major] = /^Docker version (\d+)\./.exec((await ask('--version')) ?? '') ?? [];
  if (major === undefined) return { reason: 'the docker command is not installed' };
  if (Number(major) < FIRST_WITHOUT_BUILDKIT) return { words: ['build'] };
  if ((await ask('buildx', 'version')) !== null) return { words: ['build', '--load'] };
  return { reason: 'the docker command has no buildx plugin' };
}

/** Runs the command with the context as its input. Rejects with the end of its output. */
export async function runBuildKit(
  engine: Engine,
  words: readonly string[],
  context: Readable,
  variables: NodeJS.ProcessEnv,
): Promise<void> {
  // The command does not search default sockets. Any other address came from its own settings.
  const isSocket = engine.address.startsWith('unix://') && process.platform !== 'win32';
  const target = isSocket ? { DOCKER_HOST: engine.address, DOCKER_CONTEXT: undefined } : {};
  const child = spawn('docker', [...words, '--progress=plain', '-'], {
    // An attestation has the time of the build, so an unchanged image would get a new id.
    env: { ...variables, ...target, DOCKER_BUILDKIT: '1', BUILDX_NO_DEFAULT_ATTESTATIONS: '1' },
    stdio: ['pipe', 'ignore', 'pipe'],
    timeout: IMAGE_DEADLINE_MS,
  });
  const stop = (): void => void child.kill();
  process.once('exit', stop);
  let output = '';
  child.stderr.setEncoding('utf8').on('data', (text: string) => {
    output = `${output}${text}`.slice(-OUTPUT_KEPT);
  });
  // A command that ends early closes its input, and its own message is the better one.
  const sent = pipeline(context, child.stdin).then(
    () => null,
    (error: NodeJS.ErrnoException) => (/EPIPE|ERR_STREAM/.test(error.code ?? '') ? null : error),
  );
  const code = await new Promise<number | null>((resolve, reject) => {
    child.once('error', reject).once('close', resolve);
  }).finally(() => process.off('exit', stop));
  const unsent = await sent;
  if (unsent !== null) throw unsent;
  if (code !== 0)
    throw new Error(
      failureIn(output) ??
        `docker build ${code === null ? 'was terminated by a signal' : `exited with code ${code}`}`,
    );
}

function failureIn(output: string): string | null {
  const lines = output.split('\n').filter((line) => line.trim() !== '');
  const line = lines.findLast((one) => /^error\b/i.test(one)) ?? lines.at(-1);
  return line === undefined ? null : clip(line.replace(/^error:\s*/i, ''), 500);
}
