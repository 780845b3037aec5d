import { readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { usualSpec } from '../../../src/run/defaults.ts';
import { type CorpusEntry, CorpusFolder, subjectOf } from '../../../src/search/corpus-folder.ts';
import { raftKv } from '../../../systems/raft-kv/index.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const spec = usualSpec(raftKv, 'sim', 1);
const run: CorpusEntry = { spec, failure: 'lost' };
const other: CorpusEntry = { passed: [[1, 8]] };

describe('a folder of a corpus', () => {
  it('is shared: each reads once what others wrote, and nothing of its own', () => {
    const path = join(temporaryFolder('corpus'), 'new');
    const [one, two] = [new CorpusFolder(path, 'a'), new CorpusFolder(path, 'a')];
    one.write(run);
    expect(one.read()).toEqual([]);
    expect(two.read()).toEqual([run]);
    one.write(other);
    expect(two.read()).toEqual([other]);
    expect(two.counts).toEqual({ read: 2, written: 0, foreign: 0, damaged: 0, refused: 0 });
  });

  it('leaves out and counts what is of another subject, damaged, or not whole yet', () => {
    const path = temporaryFolder('corpus');
    new CorpusFolder(path, 'a').write(run);
    new CorpusFolder(path, 'b').write(run);
    const [first = ''] = readdirSync(path).filter((name) =>
      readFileSync(join(path, name), 'utf8').includes('"subject":"a"'),
    );
    const text = readFileSync(join(path, first), 'utf8');
    writeFileSync(join(path, `${first}.17`), text.slice(0, 40));
    const reader = new CorpusFolder(path, 'b');
    writeFileSync(join(path, 'cut.json'), text.slice(0, 40));
    writeFileSync(join(path, 'edited.json'), text.replace('"seed":1', '"seed":"x"'));
    expect(reader.read()).toEqual([run]);
    expect(reader.counts).toMatchObject({ read: 1, foreign: 1, damaged: 2 });
  });

  it('that is gone ends no search', () => {
    const path = temporaryFolder('corpus');
    const folder = new CorpusFolder(path, 'a');
    rmSync(path, { recursive: true });
    folder.write(run);
    expect(folder.read()).toEqual([]);
    expect(folder.counts.refused).toBe(1);
  });

  it('cannot be a file', () => {
    const path = join(temporaryFolder('corpus'), 'file');
    writeFileSync(path, '');
    expect(() => new CorpusFolder(path, 'a')).toThrow(
      /cannot create the corpus directory .*file: /,
    );
  });
});

it('searches share a corpus whatever their seeds, but not between versions or settings', () => {
  const job = { spec, roughness: 'swarm' } as const;
  const subject = subjectOf(job, '1.0.0', undefined);
  expect(subjectOf({ ...job, spec: { ...spec, seed: 2 } }, '1.0.0', undefined)).toBe(subject);
  const others = [
    subjectOf(job, '1.0.1', undefined),
    subjectOf(job, '1.0.0', 'another definition'),
    subjectOf({ ...job, spec: { ...spec, system: 'lock-server' } }, '1.0.0', undefined),
    subjectOf({ ...job, open: ['nodes'] }, '1.0.0', undefined),
  ];
  expect(new Set([subject, ...others]).size).toBe(5);
});
