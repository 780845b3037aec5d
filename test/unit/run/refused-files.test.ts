// A disk that refuses what a run writes ends the run, hides no verdict, and leaves what was written
// readable.

import { existsSync, mkdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { HarnessError } from '../../../src/base/errors.ts';
import { RunFiles } from '../../../src/run/stored/run-files.ts';
import { readStoredRun } from '../../../src/run/stored/stored-run.ts';
import { simulate } from '../../support/bundled.ts';
import { refuseWrites } from '../../support/full-disk.ts';
import { raftKvSpec, runSpec } from '../../support/run-spec.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const folder = temporaryFolder('refused');

/** A folder of a run in which these files are on a full disk. */
function fullFor(name: string, ...files: readonly string[]): string {
  const directory = join(folder, name);
  mkdirSync(directory);
  refuseWrites(files.map((file) => join(directory, file)));
  return directory;
}

const broken = raftKvSpec({ timeLimitMs: 5_000, seed: 3, nodes: 3, bugs: ['stale-read'] });

describe('on a full disk', () => {
  it.each(['history.jsonl', 'faults.jsonl', 'status.jsonl', 'clocks.jsonl'])(
    'a run whose %s is refused is unknown, and says so',
    async (file) => {
      const directory = fullFor(file, file);
      const { results } = await simulate(raftKvSpec({ timeLimitMs: 3_000 }), { directory });
      expect(results.verdict).toBe('unknown');
      expect(results.doubts.map(({ code }) => code)).toContain('disk-full');
      expect(results.doubts.find(({ code }) => code === 'disk-full')?.text).toMatch(
        /^the disk is f/,
      );
      expect(readStoredRun(directory).results).toEqual(results);
    },
  );

  it('a violation stands, also where nothing can be stored', async () => {
    const directory = fullFor('violation', 'history.jsonl', 'results.json.new');
    const warnings: string[] = [];
    const observer = { warning: (text: string) => warnings.push(text) };
    const { results } = await simulate(broken, { directory, observer });
    expect(results.verdict).toBe('invalid');
    expect(warnings).toEqual([
      expect.stringMatching(/^the results of the run could not be saved: .*ENOSPC/),
    ]);
  });

  it('a run that can store no result fails as the machine did', async () => {
    const directory = fullFor('nothing', 'results.json.new');
    const error = await simulate(runSpec({ timeLimitMs: 500 }), { directory }).catch((e) => e);
    expect(error).toBeInstanceOf(HarnessError);
    expect(error).toMatchObject({
      message: expect.stringMatching(/results\.json cannot be written: ENOSPC/),
      hint: expect.stringContaining('free some disk space'),
    });
    expect(existsSync(join(directory, 'results.json.new'))).toBe(false);
    expect(readFileSync(join(directory, 'history.jsonl'), 'utf8')).toMatch(/\}\n$/);
  });
});

it('a run whose folder was removed says what is missing', async () => {
  const directory = fullFor('removed');
  const observer = { phase: () => rmSync(directory, { recursive: true, force: true }) };
  const error = await simulate(runSpec({ timeLimitMs: 500 }), { directory, observer }).catch(
    (e) => e,
  );
  expect(error).toBeInstanceOf(HarnessError);
  expect(error.message).toMatch(/removed\/\w+\.json cannot be written: ENOENT/);
});

it('a run whose history was removed is unknown, though there was room for a result', async () => {
  const directory = fullFor('without-history');
  const observer = { phase: () => rmSync(join(directory, 'history.jsonl'), { force: true }) };
  const { results } = await simulate(runSpec({ timeLimitMs: 500 }), { directory, observer });
  const text = expect.stringMatching(/history\.jsonl was removed during the run$/);
  expect(results).toMatchObject({ verdict: 'unknown', doubts: [{ code: 'record-lost', text }] });
});

it('closes the other files, with their gathered lines, after one was refused', () => {
  const directory = fullFor('others', 'status.jsonl');
  const codes: string[] = [];
  const files = new RunFiles(directory, ({ code }) => codes.push(code));
  files.openJson('history.jsonl', { gather: true })(1);
  files.openJson('status.jsonl')(2);
  files.close();
  expect(readFileSync(join(directory, 'history.jsonl'), 'utf8')).toBe('1\n');
  expect(codes).toEqual(['disk-full']);
});
