// A step that runs a user's script on this machine, such as a Hurl file or an existing test.

import type { ChildProcessWithoutNullStreams } from 'node:child_process';
import { once } from 'node:events';
import { InputError } from '../../base/errors.ts';
import type { StepDefinition } from '../../config/steps/definition.ts';
import { readExactly } from '../http/responses.ts';
import { BODY_BYTES_MAX, TOO_LARGE } from '../http/send.ts';
import { redacted } from '../own-links.ts';
import { killGroup, startProgram } from '../process/start-program.ts';
import { type Scope, textOfValue, VARIABLES } from '../template.ts';
import type { CommandLine } from './command-line.ts';
import { fillCommand } from './command-line.ts';
import { chooseNode, urlOf } from './instances.ts';
import type { Perform, Step, StepInput } from './step.ts';

/** Test runners print their summary last. */
const TAIL_LENGTH = 280;

export interface Script {
  readonly command: CommandLine;
  readonly folder: string;
  readonly port: StepDefinition['port'];
  /** Exit codes. */
  readonly ok: readonly number[];
  readonly fail: readonly number[];
  readonly isHurl: boolean;
  /** The services whose addresses it receives. */
  readonly services: readonly { readonly name: string; readonly nodes: Step['nodes'] }[];
}

export function scriptStep({ command, folder, port, ok, fail, isHurl, services }: Script): Perform {
  return async (input) => {
    const { links, node, identity, signal } = input;
    const scope = {
      ...(await serviceAddresses(services, input)),
      ...addressScope('', urlOf(links, node, port)),
      cookie: identity.cookies.header(),
      ...input.scope,
    };
    const { argv, env } = fillCommand(command, scope);
    const variables = { ...environmentOf(scope, isHurl), ...env };
    const child = await startProgram('script', argv, folder, variables);
    const { code, stdout, stderr } = await outputOf(child, signal);
    const reply = { text: stdout, body: readExactly(stdout.trim()), stderr };
    const end = typeof code === 'number' ? `exit code ${code}` : `killed by ${code}`;
    if (ok.includes(Number(code))) return { kind: 'ok', code: 'ok', text: end, reply };
    const tail = redacted(links, `${stdout} ${stderr}`).slice(-4_096).replace(/\s+/g, ' ').trim();
    const text = tail === '' ? end : `${end}: ${tail.slice(-TAIL_LENGTH)}`;
    if (fail.includes(Number(code))) return { kind: 'refused', code: 'refused', text, reply };
    return { kind: 'indeterminate', code: 'script-failed', text, reply };
  };
}

async function serviceAddresses(
  services: Script['services'],
  { inspect, signal }: StepInput,
): Promise<Scope> {
  const cluster = await inspect(signal);
  const scopes = services.map((service) => {
    const node = chooseNode(service.nodes, cluster, 0);
    const hasPort = Object.keys(cluster.addresses[node] ?? {}).length > 0;
    return hasPort ? addressScope(`${service.name}_`, urlOf(cluster, node)) : {};
  });
  return Object.assign({}, ...scopes);
}

function addressScope(prefix: string, url: string): Scope {
  const { hostname, port, protocol } = new URL(url);
  const usual = protocol === 'https:' ? '443' : '80';
  return { [`${prefix}url`]: url, [`${prefix}host`]: hostname, [`${prefix}port`]: port || usual };
}

/** Hurl reads its `{{variables}}` from the environment, with a prefix that depends on its version. */
function environmentOf(
  { [VARIABLES]: _, ...scope }: Scope,
  isHurl: boolean,
): Record<string, string> {
  const pairs = Object.entries(scope).flatMap(([name, value]) => {
    const hurl = isHurl ? [`HURL_${name}`, `HURL_VARIABLE_${name}`] : [];
    const names = [`ORDEAL_${name.replace(/\W/g, '_').toUpperCase()}`, ...hurl];
    return names.map((each) => [each, textOfValue(value)]);
  });
  return Object.fromEntries(pairs);
}

async function outputOf(
  child: ChildProcessWithoutNullStreams,
  signal: AbortSignal,
): Promise<{ readonly code: number | string; readonly stdout: string; readonly stderr: string }> {
  const output = { stdout: '', stderr: '' };
  const isTooLarge = (): boolean => output.stdout.length + output.stderr.length > BODY_BYTES_MAX;
  const stop = (): void => {
    killGroup(child);
    child.stdout.destroy();
    child.stderr.destroy();
  };
  child.stdin.destroy();
  for (const name of ['stdout', 'stderr'] as const) {
    child[name].setEncoding('utf8').on('data', (text: string) => {
      output[name] += text;
      if (isTooLarge()) stop();
    });
  }
  // A process that the script left behind would keep its output open.
  child.once('exit', () => killGroup(child));
  if (signal.aborted) stop();
  signal.addEventListener('abort', stop);
  const [code, killedBy] = await once(child, 'close');
  signal.removeEventListener('abort', stop);
  signal.throwIfAborted();
  if (isTooLarge())
    throw new InputError({ message: `the output ${TOO_LARGE}`, hint: 'print less' });
  return { code: code ?? killedBy, ...output };
}
