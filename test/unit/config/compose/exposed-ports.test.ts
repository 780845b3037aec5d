// The ports that a built service takes from its Dockerfile.

import { expect, it } from 'vitest';
import { readProject } from '../../../../src/config/compose/read-project.ts';
import { LocatedFile } from '../../../../src/yaml/located-file.ts';
import { projectWith } from '../../../support/project-files.ts';

function portsOf(Dockerfile: string, services = 'app: { build: . }') {
  const file = new LocatedFile('compose.yaml', `services: { ${services} }`);
  const project = readProject({ file, folder: projectWith({ Dockerfile }), environment: {} });
  return [...project.services.values()].map(({ ports }) => ports);
}

it.each([
  ['not of another stage', 'FROM node AS debug\nEXPOSE 9229 81\nFROM node\nEXPOSE 3000', [3000]],
  [
    'of parent stages',
    'FROM node AS A\nEXPOSE 80\nFROM a AS b\nEXPOSE 81\nFROM a\nEXPOSE 82',
    [80, 82],
  ],
  [
    'of a parent that an argument names',
    'ARG B=b\nFROM x AS a\nEXPOSE 80\nFROM x AS b\nEXPOSE 81\nFROM $B',
    [81],
  ],
  ['on continued lines', 'FROM node\nexpose 80 \\\n# 82\n 81/tcp 50-53/udp 54/UDP', [80, 81]],
  ['not in a here-document', 'FROM node\nCOPY <<END /x\nEXPOSE 81\nEND\nEXPOSE 80', [80]],
  ['after text that resembles one', 'FROM node\nRUN echo "cat <<END"\nEXPOSE 80', [80]],
  ['with the inspector last', 'FROM node\nARG PORT=80\nEXPOSE 9229 $PORT', [80, 9229]],
  ['of a variable, not its default', `FROM node\nENV PORT=81\nEXPOSE \${PORT:-80}`, [81]],
  ['of an unused stage as a last resort', 'FROM node AS dev\nEXPOSE 9229 80\nFROM node', [80]],
])('takes the ports %s', (_, dockerfile, ports) => {
  expect(portsOf(dockerfile)).toEqual([ports]);
});

it('gives each service the ports of its target, and a worker none', () => {
  const dockerfile = 'FROM x AS api\nEXPOSE 80\nFROM x AS worker\nFROM x AS admin\nEXPOSE 81';
  const services = ['api', 'worker', 'admin'].map(
    (name) => `${name}: { build: { target: ${name} } }`,
  );
  expect(portsOf(dockerfile, services.join())).toEqual([[80], [], [81]]);
});

it.each([
  ['app: { build: { args: { PORT: 81 } } }', [[81]]],
  ['app: { build: ., environment: { PORT: 82 } }', [[82]]],
  ['app: { build: . }, migrate: { build: . }', [[80], []]],
  ['app: { build: ., expose: [] }', [[]]],
  ['app: { build: . }, worker: { build: ., command: work }', [[80], []]],
  ['app: { build: ., expose: [80] }, worker: { build: . }', [[80], []]],
])('reads EXPOSE $PORT for %s', (services, ports) => {
  expect(portsOf('FROM node\nARG PORT=80\nEXPOSE $PORT', services)).toEqual(ports);
});
