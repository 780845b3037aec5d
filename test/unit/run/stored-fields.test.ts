// What a run is made of can be read back, whatever of it was given: else nobody could repeat it.

import { readFileSync } from 'node:fs';
import ts from 'typescript-6';
import { expect, it } from 'vitest';
import { parsed } from '../../support/imports.ts';

const fieldsOf = (path: string, type: string) =>
  parsed(path)
    .statements.find((node) => ts.isInterfaceDeclaration(node) && node.name.text === type)
    .members.map(({ name }) => name.text);
const fields = [
  ...fieldsOf('src/run/types.ts', 'RunSpec'),
  ...fieldsOf('src/faults/plan/settings.ts', 'PlanSettings'),
];

it('the schema of test.json knows every field of a spec', () => {
  const schema = JSON.parse(readFileSync('schemas/test.schema.json', 'utf8'));
  const known = Object.keys(schema.properties.spec.properties);
  expect(known.sort()).toEqual(fields.sort());
});
