// Decides what `ordeal init` deploys to Kubernetes, and in which context.

import { UsageError } from '../../base/errors.ts';
import {
  chartSource,
  type DeploySource,
  findSources,
  initArguments,
  namedSource,
  notManifest,
  sourceTitle,
} from '../../config/kubernetes/sources.ts';
import { commandLine } from '../../report/repeat-command.ts';
import { Kubectl } from '../../runtime/host/kubectl.ts';

const SOURCES_SHOWN = 10;

export interface KubernetesOptions {
  readonly chart: string | null;
  readonly values: readonly string[];
  readonly deploy: string | null;
  readonly context: string | null;
  readonly hostPid: boolean;
  readonly agentImage: string | null;
  readonly force: boolean;
}

/** Shows the lines, and resolves to the answer to the last one. Null if there is no terminal. */
export type Ask = ((lines: readonly string[]) => Promise<string>) | null;

/** The source that the command line selects. Null if nothing in it is for Kubernetes. */
export function requestedSource(
  folder: string,
  names: readonly string[],
  options: KubernetesOptions,
): DeploySource | null {
  const { chart, values, deploy, context, hostPid, agentImage } = options;
  const given = [chart !== null && '--chart', deploy !== null && '--deploy', names[0]];
  const [first, second] = given.filter(Boolean);
  if (second !== undefined)
    throw new UsageError({
      message: `${first} cannot be combined with ${second}`,
      hint: "pass a chart's values with --values, or the whole command with --deploy",
    });
  if (chart !== null) return chartSource(folder, chart, values);
  const isMeant = context !== null || hostPid || agentImage !== null || values.length > 0;
  const source: DeploySource | null =
    deploy === null
      ? (namedSource(folder, names) ?? (isMeant && !first ? foundSource(folder, options) : null))
      : { kind: 'command', command: deploy };
  if (source === null && isMeant) {
    if (names[0] !== undefined) throw notManifest(folder, names[0]);
    throw new UsageError({
      message: 'found no chart, kustomization or StatefulSet in this directory',
      hint: 'name your manifests, as in ordeal init FILE, or pass --chart or --deploy; see docs/clusters/kubernetes.md',
    });
  }
  if (values.length === 0) return source;
  if (source?.kind === 'chart') return chartSource(folder, source.chart, values);
  throw new UsageError({ message: '--values needs a chart', hint: 'name it with --chart' });
}

/** The only source in the folder, or null. Throws a `UsageError` if there are several. */
export function foundSource(folder: string, options: KubernetesOptions): DeploySource | null {
  const sources = findSources(folder);
  if (sources.length <= 1) return sources[0] ?? null;
  const commands = sources.slice(0, SOURCES_SHOWN).map((each) => `"${initLine(each, options)}"`);
  throw new UsageError({
    message: `found ${sources.length} charts, kustomizations or directories with a StatefulSet`,
    hint: `name the one to test: ${commands.join(', ')}${sources.length > SOURCES_SHOWN ? ' …' : ''}`,
  });
}

function initLine(
  source: DeploySource,
  { context, hostPid, agentImage, force }: KubernetesOptions,
): string {
  return commandLine([
    ...['init', ...initArguments(source), '--context', context ?? 'NAME'],
    ...(agentImage === null ? [] : ['--agent-image', agentImage]),
    ...(hostPid ? ['--host-pid'] : []),
    ...(force ? ['--force'] : []),
  ]);
}

/** There is no default, because the current context may be a production cluster. */
export async function chooseContext(
  source: DeploySource,
  options: KubernetesOptions,
  ask: Ask,
): Promise<string> {
  const { stdout, failure } = await new Kubectl([])
    .call(['config', 'get-contexts', '--output=name'])
    .catch(() => ({ stdout: '', failure: 'kubectl cannot be started; install it' }));
  const contexts = stdout.split('\n').filter(Boolean);
  const known =
    failure ??
    (contexts.length > 0 ? `contexts: ${contexts.join(', ')}` : 'kubectl has no context yet');
  const asked = async (question: NonNullable<Ask>): Promise<string> => {
    const answer = await question([
      `Found ${sourceTitle(source)}. init deploys it once, into a new namespace of one of these contexts:`,
      ...contexts.map((name, index) => `  ${index + 1}. ${name}`),
      'Which one is a test cluster? ',
    ]).then((text) => text.trim());
    return contexts.includes(answer) ? answer : (contexts[Number(answer) - 1] ?? answer);
  };
  const context = options.context ?? (ask && contexts.length > 0 ? await asked(ask) : '');
  if (contexts.includes(context)) return context;
  const only = contexts.length === 1 ? contexts[0] : undefined;
  const command = initLine(source, { ...options, context: only ?? null });
  throw new UsageError({
    message:
      context === ''
        ? `found ${sourceTitle(source)}, but init needs --context to deploy it (${known})`
        : `cannot use the context ${context} (${known})`,
    hint: `with the context of a test cluster, run "${command}"; see docs/clusters/kubernetes.md, or docs/reference/attach-kubernetes.md for pods that are already running`,
  });
}
