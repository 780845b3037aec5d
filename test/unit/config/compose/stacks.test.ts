// Whole Compose files as people write them. The first lines of each say what is to come of it:
// which services are nodes and which run beside them, or where it is refused, and why.

import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, expect, it } from 'vitest';
import { composedNodes } from '../../../../src/config/compose/composed-nodes.ts';
import { readProject } from '../../../../src/config/compose/read-project.ts';
import { deploymentOf } from '../../../../src/runtime/deployment/deployment.ts';
import { sharedVolumes } from '../../../../src/runtime/deployment/volumes.ts';
import { usualNodes } from '../../../../src/system/node-names.ts';
import { LocatedFile } from '../../../../src/yaml/located-file.ts';
import { temporaryFolder } from '../../../support/temporary-folder.ts';

const stacks = join(import.meta.dirname, 'stacks');
let folder: string;

beforeAll(() => {
  folder = temporaryFolder('stacks');
  for (const name of ['Dockerfile', 'nginx.conf', 'password.txt', 'own.cnf', 'replication.sh']) {
    writeFileSync(join(folder, name), 'EXPOSE 8000');
  }
});

it.each(readdirSync(stacks))('%s', (name) => {
  const text = readFileSync(join(stacks, name), 'utf8');
  const said = (word: string) => new RegExp(`^# ${word}: (.*)$`, 'm').exec(text)?.[1];
  const read = () => readProject({ file: new LocatedFile(name, text), folder, environment: {} });
  const refusal = said('refused');
  if (refusal !== undefined) {
    expect(read).toThrow(`${name}:${refusal}`);
    return;
  }
  const { nodes, implementation } = composedNodes(
    { path: name, text },
    { compose: read() },
    { name },
  );
  expect(nodes.names?.(nodes.default)).toEqual(said('nodes')?.split(' '));
  expect(implementation).toMatchObject({ helpers: said('beside')?.split(' ') ?? [] });
});

it('nodes that write to one volume are found', () => {
  const text = `services:
  kv: { image: kv, scale: 2, volumes: ["data:/data", "keys:/keys:ro"] }
  other: { image: kv, volumes: ["own:/data", "keys:/keys:ro"] }
volumes: { data: , keys: , own: }`;
  const compose = readProject({ file: new LocatedFile('x', text), folder, environment: {} });
  const { implementation, nodes } = composedNodes({ path: 'x', text }, { compose }, { name: 'x' });
  const shared = sharedVolumes(
    deploymentOf({ implementation, nodes: usualNodes(nodes), options: {} }, 'docker'),
  );
  expect([...shared]).toEqual([['data', ['kv-1', 'kv-2']]]);
});
