import { readdirSync } from 'node:fs';
import { expect, it } from 'vitest';
import { usualSpec } from '../../../src/run/defaults.ts';
import { Corpus } from '../../../src/search/corpus.ts';
import { CorpusFolder } from '../../../src/search/corpus-folder.ts';
import { PASSED } from '../../../src/verdict/outcome.ts';
import { raftKv } from '../../../systems/raft-kv/index.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const spec = usualSpec(raftKv, 'sim', 1);
const seedsOf = (corpus: Corpus, length: number): number[] =>
  Array.from({ length }, () => corpus.next(spec).seed);

it('a resumed hunt retries each failure first, and skips only the seeds that passed', () => {
  const path = temporaryFolder('corpus');
  const first = new Corpus(new CorpusFolder(path, 'a'));
  for (const verdict of ['valid', 'valid', 'unknown', 'invalid', 'invalid', 'valid'] as const) {
    first.add(first.next(spec), { verdict, signature: 'lost', text: '' });
  }
  first.flush();
  const resumed = new Corpus(new CorpusFolder(path, 'a'));
  expect(seedsOf(resumed, 5)).toEqual([4, 3, 5, 7, 8]);
  resumed.add(spec, { verdict: 'invalid', signature: 'lost', text: '' });
  resumed.flush();
  expect(readdirSync(path)).toHaveLength(2);
});

it('a corpus of the former guided search still supplies its failures', () => {
  const path = temporaryFolder('corpus');
  const entries = [
    { spec: { ...spec, seed: 8 }, facts: [[7, 1_000]] },
    { spec: { ...spec, seed: 9 }, facts: [], failure: 'lost' },
  ];
  for (const entry of entries) new CorpusFolder(path, 'a').write(entry);
  expect(seedsOf(new Corpus(new CorpusFolder(path, 'a')), 3)).toEqual([9, 1, 2]);
});

it('retries a violation that occurred only beside an earlier one', () => {
  const path = temporaryFolder('corpus');
  const first = new Corpus(new CorpusFolder(path, 'a'));
  for (const [seed, signatures] of [
    [50, ['stale']],
    [60, ['stale', 'lost', 'duplicate']],
    [70, ['stale', 'lost']],
  ] as const) {
    const violations = signatures.map((signature) => ({
      kind: 'violation' as const,
      signature,
      text: '',
    }));
    first.add(
      { ...spec, seed },
      { verdict: 'invalid', signature: 'stale', text: '', outcome: { ...PASSED, violations } },
    );
  }
  const resumed = new Corpus(new CorpusFolder(path, 'a'));
  expect(seedsOf(resumed, 2)).toContain(60);
  expect(readdirSync(path)).toHaveLength(2);
});
