import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { identifyProgram } from '../../../src/runtime/sim/nodejs/program-hash.ts';
import { programFacts } from '../../../src/runtime/sim/os/program-facts.ts';
import { softwareChanges } from '../../../src/search/software-changes.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const FILES = {
  'main.mjs':
    "import './lib/a.cjs'; import x from 'direct'; import 'linked'; await import('./lazy.mjs');",
  'lazy.mjs': "import './main.mjs'; // import './missing.mjs'",
  'lib/a.cjs': "require('./data'); require('node:fs');",
  'lib/data.json': '1',
  'node_modules/direct/package.json':
    '{"name":"direct","version":"1.0.0","dependencies":{"@a/b":"*"}}',
  'node_modules/@a/b/package.json': '{"name":"@a/b","version":"1.0.0"}',
  'workspace/package.json': '{"name":"linked","exports":{"import":"./index.mjs"}}',
  'workspace/index.mjs': '',
};

function project() {
  const folder = temporaryFolder('program-hash');
  const write = (name: string, text: string): void => {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  };
  for (const [name, text] of Object.entries(FILES)) write(name, text);
  symlinkSync('../workspace', join(folder, 'node_modules/linked'));
  return { write, hash: () => identifyProgram({ file: join(folder, 'main.mjs') })['sha256'] };
}

describe('the hash of a program', () => {
  it('depends neither on its path nor on unrelated files', () => {
    const other = project();
    other.write('store/latest/results.json', '{}');
    other.write('lib/unused.js', '');
    other.write('node_modules/unused/package.json', '{"name":"unused","version":"1.0.0"}');
    expect(other.hash()).toBe(project().hash());
  });

  it.each([
    ['lazy.mjs', '// changed'],
    ['lib/data.json', '22'],
    ['workspace/index.mjs', '// changed'],
    ['node_modules/@a/b/package.json', '{"name":"@a/b","version":"1.0.10"}'],
  ])('changes with %s', (name, text) => {
    const { write, hash } = project();
    const before = hash();
    write(name, text);
    expect(hash()).not.toBe(before);
  });
});

describe('the comparison of software in a replay', () => {
  const facts = (redis: string) => ({
    node: 'v22.1.0',
    programs: { n1: { redis }, n2: { redis } },
  });

  it('names a database version once for all of its nodes', () => {
    expect(softwareChanges(facts('7.0'), facts('8.0'))).toEqual([
      'the Redis version of n1, n2 changed from 7.0 to 8.0',
    ]);
  });

  it('reports a new simulator for a run of programs that stored no revision', () => {
    const current = { ...facts('7.0'), ...programFacts(facts('7.0').programs) };
    expect(softwareChanges(facts('7.0'), current)).toEqual([
      expect.stringContaining('the simulator changed from revision 1 to'),
    ]);
    expect(softwareChanges(current, current)).toEqual([]);
  });

  it('reports nothing for equal facts, or for a run that stored none', () => {
    expect(softwareChanges(facts('7.0'), facts('7.0'))).toEqual([]);
    expect(softwareChanges({}, facts('7.0'))).toEqual([]);
  });
});
