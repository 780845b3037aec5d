// The Dockerfile, the Kubernetes export and the documentation describe the same image.

import { readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import dockerignore from '@balena/dockerignore';
import { expect, it } from 'vitest';
import { parseAllDocuments } from 'yaml';
import { runCommand } from '../../support/command-line.ts';
import { root } from '../../support/imports.ts';

const read = (name) => readFileSync(join(root, name), 'utf8');
const dockerfile = read('Dockerfile');
const manifest = JSON.parse(read('package.json'));
const argumentsOf = (instruction) =>
  [...dockerfile.matchAll(new RegExp(`^${instruction} (.*)$`, 'gm'))].map((match) => match[1]);

async function exported(...flags) {
  const campaign = join(root, 'examples/small.yaml');
  const { text } = await runCommand(['export', 'kubernetes', campaign, '--shards', '2', ...flags]);
  const [configMap, job] = parseAllDocuments(text).map((document) => document.toJS());
  return { text, configMap, container: job.spec.template.spec.containers[0] };
}

it('the Job starts the entry point, which is the command of the package', async () => {
  const [program] = (await exported()).container.command;
  expect(argumentsOf('ENTRYPOINT').map((each) => JSON.parse(each))).toEqual([[program]]);
  const target = posix.join(argumentsOf('WORKDIR')[0], manifest.bin[program]);
  expect(dockerfile).toContain(`ln -s ${target} /usr/local/bin/${program}\n`);
  expect(argumentsOf('COPY')).toContain(`${manifest.bin[program]} bin/`);
});

it('the Job reads the mounted campaign, and writes where the unprivileged user can', async () => {
  const { configMap, container } = await exported();
  const { command, volumeMounts } = container;
  expect(command[2]).toBe(posix.join(volumeMounts[0].mountPath, ...Object.keys(configMap.data)));
  expect(read('docs/reference/campaigns.md')).toContain(`\`${command[2]}\``);
  expect(argumentsOf('USER').at(-1)).toBe('1000:1000');
  expect(posix.dirname(command[command.indexOf('--out') + 1])).toBe('/tmp');
});

it('both the package and a checkout have everything that is copied', () => {
  const sources = argumentsOf('COPY').map((each) => each.split(' ')[0]);
  expect(sources).toContain('dist');
  const isPacked = (path) =>
    ['package.json', ...manifest.files].some((entry) => `${path}/`.startsWith(`${entry}/`));
  expect([...sources, 'Dockerfile'].filter((path) => !isPacked(path))).toEqual([]);
  const ignore = dockerignore().add(read('.dockerignore'));
  expect(ignore.filter([...sources, 'node_modules'])).toEqual(sources);
});

it('the export and the documentation give the command that builds the default image', async () => {
  const { text, container } = await exported();
  const build = `docker build -t ${container.image} node_modules/ordeal`;
  for (const place of [text, dockerfile, read('docs/reference/campaigns.md')])
    expect(place).toContain(build);
  expect(container.imagePullPolicy).toBe('IfNotPresent');
});

it('the export builds the image that --image names, and leaves pulling to Kubernetes', async () => {
  const { text, container } = await exported('--image', 'registry.example.org/ordeal:1');
  expect(text).toContain('docker build -t registry.example.org/ordeal:1 node_modules/ordeal');
  expect(container).not.toHaveProperty('imagePullPolicy');
});
