// The steps of `ordeal init` for Kubernetes, from the choice of a context to the draft.

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { AGENT_IMAGE } from '../../base/agent-image.ts';
import { LIMITS } from '../../base/input/limits.ts';
import { readText } from '../../base/input/read-file.ts';
import { START_WITHIN_MS } from '../../base/start-limit.ts';
import type { AskPort, ConfigDraft, Preparation } from '../../config/draft-config.ts';
import { systemNameOf } from '../../config/find-config.ts';
import { draftPods } from '../../config/kubernetes/draft-pods.ts';
import { type DeploySource, deployCommand, sourceTitle } from '../../config/kubernetes/sources.ts';
import { span } from '../../report/line.ts';
import { commandLine } from '../../report/repeat-command.ts';
import { Kubectl } from '../../runtime/host/kubectl.ts';
import type { Output } from '../output.ts';
import { interruptible } from '../signals.ts';
import { checkScope } from './check-scope.ts';
import { type Ask, chooseContext, type KubernetesOptions } from './choose-source.ts';
import { inspectDeployment } from './inspect-deployment.ts';

/** After a slower first deployment, the default limit of a start leaves too little margin. */
const SLOW_MS = 0.75 * START_WITHIN_MS;

export interface DeploymentRequest {
  readonly folder: string;
  readonly options: KubernetesOptions;
  readonly output: Output;
  readonly ask: Ask;
  readonly askPort: AskPort;
}

export async function draftDeployment(
  source: DeploySource,
  { folder, options, output, ask, askPort }: DeploymentRequest,
): Promise<ConfigDraft | 'interrupted'> {
  const progress = (text: string): void => output.progress([span('dim', 'note  '), ` ${text}`]);
  const context = await chooseContext(source, options, ask);
  for (const warning of await checkScope(source, folder, context)) progress(warning);
  const hostPID = options.hostPid || (ask !== null && (await askHostPid(ask, context)));
  const deploy = deployCommand(source);
  const what = source.kind === 'command' ? '' : ` ${sourceTitle(source)}`;
  progress(
    `init deploys${what} once into a new namespace of context ${context}, reads the pods, and deletes the namespace`,
  );
  progress(`deploy: ${deploy}`);
  const inspection = await interruptible(
    output,
    (signal) =>
      inspectDeployment({ context, deploy, folder }, signal, progress).then(
        (result) => (signal.aborted ? null : result),
        (error: unknown) => (signal.aborted ? null : Promise.reject(error)),
      ),
    { doing: 'deleting the namespace' },
  );
  if (inspection === null) return 'interrupted';
  const { content, tookMs } = inspection;
  const { agentImage } = options;
  const draft = await draftPods(content, {
    ...{ system: systemNameOf(folder), context, deploy, hostPID, agentImage, askPort },
    startWithin: tookMs > SLOW_MS ? `${Math.ceil((2 * tookMs) / 60_000)}m` : null,
  });
  const agent = agentImage === null ? await agentStep(context) : [];
  return { ...draft, preparations: [...helmIgnoreStep(source, folder), ...agent] };
}

async function askHostPid(ask: NonNullable<Ask>, context: string): Promise<boolean> {
  const answer = await ask([
    'To crash and pause servers, Ordeal needs a pod with hostPID on each machine that runs a node.',
    'That pod can see and signal all processes of its machine.',
    `Permit this in context ${context}? (y/N) `,
  ]);
  return /^y(es)?$/i.test(answer.trim());
}

/** Empty if every machine has the image. A user who may not list the machines gets the step. */
async function agentStep(context: string): Promise<readonly Preparation[]> {
  type Machine = { readonly status?: { readonly images?: readonly { names?: string[] }[] } };
  const machines = await new Kubectl([`--context=${context}`])
    .list<Machine>('nodes')
    .catch(() => []);
  const hasImage = ({ status }: Machine): boolean =>
    (status?.images ?? []).some(({ names }) => names?.includes(`docker.io/library/${AGENT_IMAGE}`));
  if (machines.length > 0 && machines.every(hasImage)) return [];
  const purpose = 'to build the image of Ordeal’s agent; then load it as that command prints';
  return [{ command: commandLine(['images', 'agent']), purpose }];
}

/** Helm stores every file of a chart's directory in the release, which is limited to 1 MB. */
function helmIgnoreStep(source: DeploySource, folder: string): readonly Preparation[] {
  if (source.kind !== 'chart' || source.chart !== '.') return [];
  const path = join(folder, '.helmignore');
  const lines = existsSync(path) ? readText(path, LIMITS.settings).split(/\/?\r?\n/) : [];
  const missing = ['runs', 'node_modules'].filter((name) => !lines.includes(name));
  if (missing.length === 0) return [];
  const command = `printf '\\n${missing.map((name) => `${name}/\\n`).join('')}' >> .helmignore`;
  return [
    { command, purpose: 'to keep the results of runs and the client’s packages out of the chart' },
  ];
}
