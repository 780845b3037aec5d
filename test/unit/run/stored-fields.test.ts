// What a run is made of can be read back, whatever of it was given: else nobody could repeat it.

import { readFileSync } from 'node:fs';
import ts from 'typescript';
import { expect, it } from 'vitest';
import { parsed } from '../../support/imports.ts';

const runSpec = parsed('src/run/types.ts').statements.find(
  (node) => ts.isInterfaceDeclaration(node) && node.name.text === 'RunSpec',
);
const fields = runSpec.members.map(({ name }) => name.text);

it('the schema of test.json knows every field of a spec', () => {
  const schema = JSON.parse(readFileSync('schemas/test.schema.json', 'utf8'));
  const known = Object.keys(schema.properties.spec.properties);
  expect(known.sort()).toEqual(fields.sort());
});
