// The `packages` of a definition count as installed if the config can load them in any way.

import { expect, it } from 'vitest';
import { registryOf } from '../../../src/config/load-config.ts';
import { projectWith } from '../../support/project-files.ts';

it('finds packages that export only for import, or only subpaths', () => {
  const folder = projectWith({
    'compose.yaml': 'services: { app: { image: app } }',
    'node_modules/esm/package.json': '{ "exports": { ".": { "import": "./index.mjs" } } }',
    'node_modules/@my/parts/package.json': '{ "exports": { "./client": "./client.js" } }',
  });
  const packages = ['esm', '@my/parts', 'absent'];
  const config = { systems: [{ name: 'app', node: { compose: 'compose.yaml' }, packages }] };
  const { systems } = registryOf(config, { path: `${folder}/ordeal.config.ts`, text: '' });
  expect(systems.get('app').missingPackages).toEqual(['absent']);
});
