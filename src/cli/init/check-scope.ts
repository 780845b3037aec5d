// Checks, before `ordeal init` deploys anything, that all objects will be inside the new namespace.

import { resolve } from 'node:path';
import { InputError, InputErrorList } from '../../base/errors.ts';
import { LIMITS } from '../../base/input/limits.ts';
import { readText } from '../../base/input/read-file.ts';
import {
  addressedNamespaces,
  type Manifest,
  scopeProblems,
} from '../../config/kubernetes/manifests.ts';
import { type DeploySource, helmArguments, sourceTitle } from '../../config/kubernetes/sources.ts';
import { withoutHelmOverrides } from '../../runtime/attach/kubernetes/namespace/deploy-command.ts';
import { Kubectl } from '../../runtime/host/kubectl.ts';

/** It stands for the new namespace while a chart is rendered, and is never created. */
const NAMESPACE = 'ordeal-namespace';
/** A chart may have to be downloaded. */
const RENDER_MS = 120_000;
const ERROR_LINES = 8;

/** Resolves to warnings. Rejects with an `InputError`. A command cannot be checked. */
export async function checkScope(
  source: DeploySource,
  folder: string,
  context: string,
): Promise<readonly string[]> {
  if (source.kind === 'command') return [];
  const kinds = await clusterKinds(context);
  const manifests = await manifestsOf(source, folder, context);
  const problems = manifests.flatMap((each) => scopeProblems(each, NAMESPACE, kinds));
  if (problems.length > 0)
    throw new InputErrorList(
      problems,
      'each test cluster is a new namespace, so nothing was deployed; to skip this check, pass your command with --deploy',
    );
  return manifests.flatMap((manifest) =>
    addressedNamespaces(manifest, NAMESPACE).map(
      (name) =>
        `A host name in ${manifest.origin} contains .${name}.svc, but each test cluster is a new namespace. If it names a peer, remove the namespace from it.`,
    ),
  );
}

async function clusterKinds(context: string): Promise<ReadonlySet<string>> {
  const words = ['api-resources', '--namespaced=false', '--no-headers'];
  const kubectl = new Kubectl([`--context=${context}`]);
  const { stdout, failure } = await kubectl.call(words, { isDetached: false });
  // kubectl also fails if one API group is unavailable, but lists the others.
  if (failure !== null && stdout.trim() === '')
    throw new InputError({
      message: `cannot use context ${context}: ${failure}`,
      hint: 'start its cluster, or choose another context',
    });
  const rows = stdout.matchAll(/ (?:(\S+)\/)?\w+ +false +(\w+)/g);
  return new Set(rows.map(([, group = '', kind]) => `${group}/${kind}`));
}

async function manifestsOf(
  source: Exclude<DeploySource, { kind: 'command' }>,
  folder: string,
  context: string,
): Promise<readonly Manifest[]> {
  if (source.kind === 'manifests')
    return source.files.map((origin) => ({
      ...{ origin, isFile: true },
      text: readText(resolve(folder, origin), LIMITS.config),
    }));
  // With a server, a chart sees the cluster's version and APIs, as it does in `helm install`.
  const [program, words] =
    source.kind === 'kustomization'
      ? ['kubectl', ['kustomize', source.directory]]
      : [
          'helm',
          [
            ...['template', ...helmArguments(source), '--include-crds', '--skip-tests'],
            ...['--dry-run=server', `--kube-context=${context}`, `--namespace=${NAMESPACE}`],
          ],
        ];
  const origin = sourceTitle(source);
  const { execa } = await import('execa');
  const options = { cwd: folder, timeout: RENDER_MS, stdin: 'ignore', reject: false } as const;
  const { stdout, stderr, failed, code, shortMessage } = await execa(program, words, {
    ...options,
    env: withoutHelmOverrides(),
    extendEnv: false,
  });
  if (!failed) return [{ origin, isFile: false, text: stdout }];
  if (code === 'ENOENT')
    throw new InputError({ message: `${program} was not found in PATH`, hint: 'install it' });
  const lines = (stderr || String(shortMessage)).split('\n').filter((line) => line.trim() !== '');
  throw new InputError({
    message: `${program} cannot render ${origin}: ${lines.slice(0, ERROR_LINES).join(' | ')}`,
    hint: 'correct it; if the deployment needs further steps or flags, pass the whole command with --deploy',
  });
}
