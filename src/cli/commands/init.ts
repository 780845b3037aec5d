// `ordeal init`: a config file for what is in this folder.

import { AGENT_IMAGE } from '../../base/agent-image.ts';
import { defineCommand, flagRow, type Parsed, type ValueRow, valueRow } from '../command.ts';
import { names } from '../option-values.ts';

const KUBERNETES = 'Kubernetes';

function parseText(text: string): Parsed<string> {
  return text.trim() === ''
    ? { ok: false, problem: 'is empty', hint: 'pass a value, or remove the flag' }
    : { ok: true, value: text };
}

function textRow(placeholder: string, summary: string): ValueRow<string | null> {
  return valueRow<string | null>({
    placeholder,
    summary,
    group: KUBERNETES,
    parse: parseText,
    initial: null,
  });
}

export const initCommand = defineCommand({
  name: 'init',
  summary: 'create a config file for the project in this directory',
  description:
    'Detects a Compose file, a Dockerfile, a Node.js project or an executable, and writes a ' +
    'config file that starts it. Adds a client if it recognises the database, and prints the ' +
    'commands to run next. Without arguments, it obeys COMPOSE_FILE, or else looks for Compose ' +
    'files in this directory and its subdirectories. For a Helm chart, a kustomization or Kubernetes ' +
    'manifests, it deploys once into a new namespace, reads the pods, and deletes the namespace.',
  operands: [
    {
      name: 'files',
      summary:
        'the Compose files, which are merged in this order; or manifests, or a kustomization',
      required: false,
      variadic: true,
    },
  ],
  options: {
    file: valueRow<readonly string[]>({
      short: 'f',
      placeholder: 'file',
      summary: 'a Compose file, as in docker compose; repeat it to merge several',
      parse: (text) => ({ ok: true, value: [text] }),
      combine: (before, next) => [...before, ...next],
      initial: [],
    }),
    ignoreCompose: flagRow('use the Dockerfile or program here, even if there are Compose files'),
    yes: flagRow('accept the defaults instead of prompting'),
    force: flagRow('overwrite an existing config file'),
    without: valueRow<readonly string[]>({
      placeholder: 'a,b',
      summary: 'Compose services to exclude',
      parse: names,
      initial: [],
    }),
    context: textRow('name', 'the kubectl context of a test cluster; there is no default'),
    chart: textRow(
      'chart',
      'a Helm chart: a directory, an archive, repository/name or an oci:// URL',
    ),
    values: valueRow<readonly string[]>({
      placeholder: 'file',
      summary: 'a values file for the chart; repeat it to merge several',
      group: KUBERNETES,
      parse: (text) => ({ ok: true, value: [text] }),
      combine: (before, next) => [...before, ...next],
      initial: [],
    }),
    deploy: textRow('command', 'a shell command that deploys into its default namespace'),
    hostPid: flagRow(
      'permit a pod with hostPID on each machine, for crashes and pauses',
      KUBERNETES,
    ),
    agentImage: textRow('image', `the image of Ordeal's agent; default: ${AGENT_IMAGE}`),
  },
  examples: [
    { line: 'init', what: 'run it in your project' },
    { line: 'init docker/cluster.yml', what: 'choose the Compose file' },
    { line: 'init --chart ./chart --context kind-ci', what: 'test a Helm chart' },
  ],
  load: async () => (await import('../actions.ts')).initAction,
});
