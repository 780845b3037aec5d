// Lists the public surface of a checkout, one line for each name that a user's program can rely on.

import { readdirSync, readFileSync, realpathSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import { openCheckout } from './checkout.ts';
import { exportLines } from './exports.ts';

export const snapshotPath = fileURLToPath(
  new URL('../../fixtures/public-surface.txt', import.meta.url),
);

export function readSnapshot() {
  return readFileSync(snapshotPath, 'utf8').split('\n').filter(Boolean);
}

/** `folder` is an empty directory for the runs that produce the JSON documents. */
export async function surfaceOf(root, folder) {
  const checkout = await openCheckout(root);
  const { commands } = await import(join(root, 'src/cli/commands/index.ts'));
  const lines = [
    ...exportLines(checkout),
    ...commands.flatMap(flagLines),
    ...schemaLines(root),
    ...(await jsonLines(checkout, folder, commands)),
    ...(await routeLines(checkout, join(folder, 'runs'))),
  ];
  return [...new Set(lines)].sort();
}

function flagLines({ name, options }) {
  const flags = Object.entries(options).flatMap(([key, { kind, short, choices }]) => {
    const flag = `--${key.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)}`;
    const values = name === 'run' || !sharedChoices.includes(key) ? (choices?.() ?? []) : [];
    return [
      kind === 'flag' ? flag : `${flag} VALUE`,
      ...(short === undefined ? [] : [`-${short}`]),
      ...values.map((value) => `${flag} ${value}`),
    ];
  });
  return [`command ${name}`, ...flags.map((flag) => `command ${name} ${flag}`)];
}

/** Long lists that many commands share; they are recorded for `run` only. */
const sharedChoices = ['bug', 'finding', 'nemesis', 'workload'];

function schemaLines(root) {
  const fieldsOf = (node) => {
    if (typeof node !== 'object' || node === null) return [];
    const { properties = {}, ...keywords } = node;
    return [
      ...Object.keys(properties),
      ...[...Object.values(properties), ...Object.values(keywords)].flatMap(fieldsOf),
    ];
  };
  // Names without their paths, so that moving a part into `definitions` is no removal.
  return readdirSync(join(root, 'schemas')).flatMap((file) => {
    const schema = JSON.parse(readFileSync(join(root, 'schemas', file), 'utf8'));
    return fieldsOf(schema).map((field) => `schema ${file} ${field}`);
  });
}

async function jsonLines({ ordeal }, folder, commands) {
  const out = join(folder, 'runs');
  const [campaign, blob] = [join(folder, 'campaign.yaml'), join(folder, 'blob.json')];
  const cell = 'systems: lock-server, workloads: lock, nemeses: packet, bugs: grant-both';
  const size = 'runtimes: sim, seeds: 21, timeLimit: 3s, rate: 20';
  writeFileSync(campaign, `name: surface\nmatrix: { ${cell}, ${size} }\n`);
  const history = join(folder, 'history.jsonl');
  const staleRead = [
    { client: 0, f: 'write', arg: 1, ret: null, call: 1, return: 2 },
    { client: 0, f: 'read', arg: null, ret: 2, call: 3, return: 4 },
  ];
  writeFileSync(history, staleRead.map((op) => `${JSON.stringify(op)}\n`).join(''));
  const failing =
    'lock-server --runtime sim --workload lock --nemesis packet --bug grant-both --seed 21 --time-limit 3s --rate 20'.split(
      ' ',
    );
  const invocations = [
    ['run', ['run', ...failing]],
    ['check', ['check', 'latest']],
    ['explain', ['explain', 'latest', '--quick']],
    ['report', ['report', 'latest']],
    ['replay', ['replay', 'latest']],
    ['compare', ['compare', 'latest', 'latest']],
    ['coverage', ['coverage']],
    ['runs', ['runs']],
    ['shrink', ['shrink', 'latest', '--attempts', '1']],
    ['run --seeds', ['run', ...failing, '--seeds', '2']],
    ['campaign --dry-run', ['campaign', campaign, '--dry-run']],
    ['campaign', ['campaign', campaign, '--reporter', `blob=${blob}`]],
    ['merge', ['merge', blob]],
    ['list', ['list']],
    ['check FILE', ['check', history, '--model', 'register']],
  ];
  const lines = [];
  for (const [label, words] of invocations) {
    const options = commands.find(({ name }) => name === words[0])?.options;
    // Older releases lack some of the commands and flags.
    if (options?.json === undefined) continue;
    const known = words.filter((word) => word !== '--quick' || 'quick' in options);
    const { json } = await ordeal(...known, ...('out' in options ? ['--out', out] : []), '--json');
    lines.push(...pathsOf(json, '').map((path) => `json ${label} ${path}`));
  }
  return lines;
}

/** Fields whose keys depend on what happened in a run, or that a schema describes. */
const opaque = [
  '.results',
  '.spec',
  '.profile',
  '.statistics',
  '.met',
  '.failures',
  '.invariants',
  '.moments',
  '.faults.faults',
  '.anomaly.details',
  '.invoke',
  '.completion',
  '.values',
];

function pathsOf(value, path) {
  if (Array.isArray(value)) return value.flatMap((each) => pathsOf(each, `${path}[]`));
  if (typeof value !== 'object' || value === null) return [];
  return Object.entries(value).flatMap(([key, each]) => {
    const here = `${path}.${key}`;
    // At the top, `invariants` is a list of `ordeal list`, not a map by name.
    const isOpaque = here !== '.invariants' && opaque.some((end) => here.endsWith(end));
    return [here, ...(isOpaque ? [] : pathsOf(each, here))];
  });
}

function routeLines({ serving }, out) {
  const directory = realpathSync(join(out, 'latest'));
  const run = relative(realpathSync(out), directory);
  const files = readdirSync(directory).map((file) => `/runs/RUN/${file}`);
  const routes = [
    '/',
    '/compare?run=RUN&run=RUN',
    '/follow/RUN',
    '/runs/RUN/',
    '/runs/RUN/report.html',
    ...files,
  ];
  return serving(out, async (get) => {
    const lines = [];
    for (const route of routes) {
      const { status, type, text } = await get(route.replaceAll('RUN', run));
      if (status !== 200) continue;
      lines.push(`route ${route} ${type.split(';')[0]}`);
      if (type !== 'text/event-stream') continue;
      const event = JSON.parse(/^data: (.*)$/m.exec(text)[1]);
      lines.push(...Object.keys(event).map((field) => `route ${route} .${field}`));
    }
    return lines;
  });
}
