// Large configs that 0.2.0 loaded, and 0.3.0 refused.

import { join } from 'node:path';
import { expect, it } from 'vitest';
import { loadConfig } from '../../../src/config/load-config.ts';
import { projectWith } from '../../support/project-files.ts';

const COMPOSE = 'name: shop\nservices: { app: { image: app } }\n';

it.each([
  [
    'ordeal.config.ts',
    `export const catalogue: string = '${'x'.repeat(1_100_000)}';
     export default { systems: [{ name: 'shop', node: { compose: 'compose.yaml' } }] };`,
  ],
  ['large.yaml', COMPOSE + '# a note\n'.repeat(130_000)],
])('loads %s with 1.1 MB', async (name, text) => {
  const folder = projectWith({ 'compose.yaml': COMPOSE, [name]: text });
  expect((await loadConfig(join(folder, name))).systems.has('shop')).toBe(true);
});
