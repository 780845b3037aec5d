// A config outside any project that has Ordeal installed, as when Ordeal runs from a clone.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { importFile } from '../../../src/config/import-file.ts';
import { root } from '../../support/imports.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const manifest = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));

function load(text: string) {
  const path = join(temporaryFolder('import'), 'ordeal.config.ts');
  writeFileSync(path, text);
  return importFile(path);
}

it.each(Object.entries(manifest.exports).filter(([, target]) => target.types !== undefined))(
  'imports the entry point %s',
  async (subpath, { types }) => {
    const { loaded } = await load(`export * as loaded from 'ordeal${subpath.slice(1)}';`);
    const source = await import(join(root, types.replace('types/', '').replace('.d.ts', '.ts')));
    expect(Object.keys(loaded).sort()).toEqual(Object.keys(source).sort());
  },
);

it('imports the manifest and the schemas', async () => {
  const { version, title } = await load(`
    import manifest from 'ordeal/package.json' with { type: 'json' };
    import schema from 'ordeal/schemas/config.schema.json' with { type: 'json' };
    export const version = manifest.version, title = schema.title;`);
  expect({ version, title }).toEqual({ version: manifest.version, title: 'ordeal.yaml' });
});
