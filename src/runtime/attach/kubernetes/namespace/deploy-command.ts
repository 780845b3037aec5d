// Runs the user's deploy command. Its default context and namespace are those of the run, so a
// command that names neither cannot reach another cluster.

import { spawn } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { homedir, tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { createRealClock } from '../../../../base/clock.ts';
import { quoteWord } from '../../../../base/shell-word.ts';
import type { PodDeployment } from '../../../attachment.ts';
import type { OwnNamespace } from './own-namespace.ts';

/** Enough for the end of any error message, however much a command prints. */
const OUTPUT = { characters: 8_000, lines: 8 };
/** A process that the command left behind may hold its output open. */
const OUTPUT_WAIT_MS = 500;

type Command = Pick<PodDeployment, 'deploy' | 'folder'>;

export function filledCommand(deploy: string, context: string, namespace: string): string {
  const word = /^[\w@:./-]+$/.test(context) ? context : quoteWord(context);
  // `${namespace}` is a variable of the shell.
  return deploy.replace(/(?<!\$)\{(namespace|context)\}/g, (_, name) =>
    name === 'namespace' ? namespace : word,
  );
}

/** Resolves to null if it exits with 0, and otherwise to the reason and its last lines. */
export async function runDeployCommand(
  { deploy, folder }: Command,
  namespace: OwnNamespace,
  limitMs: number,
  signal: AbortSignal,
): Promise<string | null> {
  const { name, context } = namespace;
  const directory = mkdtempSync(join(tmpdir(), 'ordeal-deploy-'));
  try {
    const first = join(directory, 'kubeconfig');
    writeFileSync(first, JSON.stringify(await defaultsOf(namespace)), { mode: 0o600 });
    const others = namespace.kubeconfig || join(homedir(), '.kube', 'config');
    const env = {
      ...{ ...withoutHelmOverrides(), KUBECONFIG: first + delimiter + others },
      ...{ HELM_KUBECONTEXT: context, HELM_NAMESPACE: name },
    };
    signal.throwIfAborted();
    return await run(filledCommand(deploy, context, name), { cwd: folder, env }, limitMs, signal);
  } finally {
    rmSync(directory, { recursive: true, force: true });
  }
}

/** `HELM_KUBEAPISERVER`, for one, would send a release to another cluster than that of the context. */
export function withoutHelmOverrides(): NodeJS.ProcessEnv {
  return Object.fromEntries(
    Object.entries(process.env).filter(([name]) => !name.startsWith('HELM_KUBE')),
  );
}

/** A kubeconfig that only refers to the user's cluster and credentials. */
async function defaultsOf({ kubectl, context, name }: OwnNamespace): Promise<object> {
  const words = ['config', 'view', '--minify'];
  const view = await kubectl.json<{ readonly contexts: readonly { context: object }[] }>(words);
  const contexts = [{ name: context, context: { ...view?.contexts[0]?.context, namespace: name } }];
  return { apiVersion: 'v1', kind: 'Config', 'current-context': context, contexts };
}

function run(
  line: string,
  options: { readonly cwd: string; readonly env: NodeJS.ProcessEnv },
  limitMs: number,
  signal: AbortSignal,
): Promise<string | null> {
  const clock = createRealClock();
  // Its own process group lets a timeout end all of its processes. An unset variable is an error.
  const child = spawn('sh', ['-uc', line], {
    ...options,
    detached: true,
    stdio: ['ignore', 'pipe', 'pipe'],
  });
  let output = '';
  let stopped: string | null = null;
  const stop = (reason: string): void => {
    stopped = reason;
    if (child.exitCode === null && child.signalCode === null)
      process.kill(-(child.pid as number), 'SIGKILL');
  };
  const interrupt = (): void => stop('was interrupted');
  const timer = clock.setTimer(limitMs, () => stop(`did not end within ${limitMs / 1_000} s`));
  signal.addEventListener('abort', interrupt);
  for (const stream of [child.stdout, child.stderr]) {
    stream.setEncoding('utf8').on('data', (text) => {
      output = (output + text).slice(-OUTPUT.characters);
    });
    child.on('exit', () => {
      const wait = clock.setTimer(OUTPUT_WAIT_MS, () => stream.destroy());
      child.on('close', () => wait.cancel());
    });
  }
  return new Promise<string | null>((resolve, reject) => {
    child.on('error', reject).on('close', (code, killedBy) => {
      const lines = output.split('\n').filter((each) => each.trim() !== '');
      const reason = stopped ?? `exited with ${code ?? killedBy}`;
      resolve(code === 0 ? null : [reason, ...lines.slice(-OUTPUT.lines)].join(' | '));
    });
  }).finally(() => {
    timer.cancel();
    signal.removeEventListener('abort', interrupt);
  });
}
