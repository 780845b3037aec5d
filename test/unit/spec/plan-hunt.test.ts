// The default nemeses of a hunt depend on the options of its request.

import { join } from 'node:path';
import { expect, it } from 'vitest';
import { nodeProgram } from '../../../src/config/define.ts';
import { registryOf } from '../../../src/config/load-config.ts';
import { drawHunt } from '../../../src/search/hunt-sampling.ts';
import { planHunt } from '../../../src/spec/plan-hunt.ts';
import { projectWith } from '../../support/project-files.ts';

it.each([
  ['memory', 'disk'],
  ['disk', 'memory'],
])('chooses storage faults if the default is %s and the option is %s', (usual, store) => {
  const path = join(projectWith({ 'main.js': '', 'package.json': '{}' }), 'ordeal.config.ts');
  const definition = {
    name: 'kv',
    options: [{ name: 'store', default: usual }],
    node: ({ options, data }) => ({
      run: nodeProgram('./main.js'),
      args: options.store === 'disk' ? [data('data')] : [],
      ports: { http: 80 },
    }),
  };
  const registry = registryOf({ systems: [definition] }, { path, text: '' });
  const { chosen, first } = planHunt({ system: 'kv', options: { store } }, registry, 1);
  const drawn = Array.from(
    { length: 100 },
    (_, seed) => drawHunt({ ...first.spec, seed }, first.open, chosen.system).nemesis,
  ).flat();
  for (const name of ['disk', 'power']) expect(drawn.includes(name), name).toBe(store === 'disk');
});
