// docs/reference/configuration.md is complete. pages.test.ts checks that its tables are current.

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { configurationTables, typescriptForm } from '../../../scripts/configuration-tables.ts';
import { root } from '../../support/imports.ts';

/** The ways in which the sources name a variable that they read. */
const READS = [
  /\b(?:env|environment|variables|shell)(?:\??\.)?(?:\['\w+'\]|\.[A-Z]\w+)/g,
  /\{[^{}]*\} = (?:process\.)?env\b/g,
  /(?<=_VARIABLES? = )(?:'\w+'|\[[^\]]*\])/g,
  /getenv\("\w+"\)/g,
  /'ORDEAL_\w+'/g,
];

function variablesIn(text: string): readonly string[] {
  const reads = READS.flatMap((pattern) => text.match(pattern) ?? []).join(' ');
  const names = reads.match(/(?<=\[')\w+|\b[A-Z][A-Z\d_]+\b/g) ?? [];
  return names.filter((name) => !/_(VARIABLE)?$/.test(name));
}

it('recognises each way to read a variable', () => {
  const text =
    "process.env.AA; env['b_b']; const { CC: c } = process.env; const X_VARIABLE = 'DD';";
  expect(variablesIn(text)).toEqual(['AA', 'b_b', 'CC', 'DD']);
});

it('lists every environment variable that the sources read', () => {
  const page = readFileSync(join(root, 'docs/reference/configuration.md'), 'utf8');
  const missing = ['src', 'suites']
    .flatMap((folder) =>
      readdirSync(join(root, folder), { recursive: true }).map((name) => join(folder, name)),
    )
    .filter((file) => /\.(ts|c)$/.test(file))
    .flatMap((file) =>
      variablesIn(readFileSync(join(root, file), 'utf8'))
        .filter((name) => !page.includes(`\`${name}\``))
        .map((name) => `${file}: ${name}`),
    );
  expect(missing, 'add them to scripts/environment-variables.ts').toEqual([]);
});

it('has a TypeScript form for every YAML field', () => {
  expect(configurationTables).not.toThrow();
  expect(() => typescriptForm('membership.other')).toThrow('no TypeScript form');
});
