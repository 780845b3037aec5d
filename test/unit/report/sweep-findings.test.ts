// The findings of a sweep: how they are shown, accepted and written as JUnit.

import { readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { InputError } from '../../../src/base/errors.ts';
import { applyKnown, storedGate } from '../../../src/campaign/applied-known.ts';
import type { FileKnown } from '../../../src/campaign/file-types.ts';
import { readKnownFile } from '../../../src/campaign/read-file.ts';
import { endOfSweep } from '../../../src/campaign/run-end.ts';
import type { Output } from '../../../src/cli/output.ts';
import { writeStoredReport } from '../../../src/cli/stored-report.ts';
import { printSweep } from '../../../src/cli/sweep/report.ts';
import { prepareReporting } from '../../../src/cli/sweep/reporting.ts';
import { junitCampaign } from '../../../src/report/campaign/junit.ts';
import { suggestedEntries } from '../../../src/report/gate.ts';
import { type Line, plainText } from '../../../src/report/line.ts';
import { sweepPage } from '../../../src/report/sweep/html.ts';
import { junitSweep } from '../../../src/report/sweep/junit.ts';
import { terminalSweep } from '../../../src/report/sweep/terminal.ts';
import { SoftwareFiles } from '../../../src/software/files.ts';
import { Ledger } from '../../../src/sweep/ledger.ts';
import { outcomeOfSweep } from '../../../src/sweep/outcome.ts';
import { readSweep } from '../../../src/sweep/stored/stored-sweep.ts';
import type { SweepResults } from '../../../src/sweep/types.ts';
import { footprintSweep, sampleSweep } from '../../support/sweep-results.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { planOf, ran, summaryOf } from '../campaign/support/campaigns.ts';
import { junitErrors } from '../campaign/support/xml.ts';

const STARTED = '2026-06-15T10:00:00.000Z';
const entry = (id: string): FileKnown => ({
  signature: `footprints/${id}`,
  reason: 'by design',
  expires: '2999-01-01',
});
const violation = entry('retry-refused:order');
const untested = entry('untested:login');
const review = entry('partial:order');
const all = [violation, untested, review];
const expired = { expires: '2026-06-14' };
const gone = { ...entry('gone'), strict: true };
const found = footprintSweep();
const footprints = { swept: [], untested: [], review: [], ...found.footprints };
const onlyUntested: SweepResults = { ...found, verdict: 'unknown', violations: [] };
const onlyReview: SweepResults = {
  ...onlyUntested,
  verdict: 'valid',
  reasons: [],
  footprints: { ...footprints, untested: [] },
};
const reasons = [...found.reasons, 'another gap'];

function reported(results: SweepResults, known: readonly FileKnown[] = []) {
  const gate = applyKnown(outcomeOfSweep(results), {
    file: 'ordeal.known.yaml',
    known,
    today: '2026-06-15',
  });
  return {
    results,
    gate,
    directory: 'D',
    repeats: ['REPEAT'],
    page: null,
    resume: null,
    extend: null,
  };
}

function campaignOf(results: SweepResults, known: readonly FileKnown[], more = {}) {
  const matrix = {
    systems: 'raft-kv',
    workloads: 'register',
    runtimes: 'sim',
    seeds: 1,
    sweep: '1m',
    ...more,
  };
  const { plan } = planOf(
    JSON.stringify({
      name: 'x',
      matrix,
      known: known.map((each) => ({ ...each, match: { seed: 1 } })),
    }),
  );
  return summaryOf(
    plan,
    plan.cells.map(({ id }) => ran(id, endOfSweep(results))),
  );
}

function knownFile(text: string): string {
  const path = join(temporaryFolder('known'), 'ordeal.known.yaml');
  writeFileSync(path, text);
  return path;
}

function outcomesOf(xml: string): string {
  const cases = xml.matchAll(/<testcase [^>]*>\s*(?:<(failure|error|skipped))?/g);
  return [...cases].map(([, element = 'pass']) => element).join(' ');
}

describe('the gate of a sweep and of a campaign', () => {
  it.each<[string, string, SweepResults, FileKnown[]]>([
    ['known', 'accepted findings', found, [violation, untested]],
    ['known', 'the last day', found, [{ ...violation, expires: '2026-06-15' }, untested]],
    ['invalid', 'a new violation', found, [untested, review]],
    ['invalid', 'an expired violation', found, [{ ...violation, ...expired }, untested]],
    ['unknown', 'a new untested write', found, [violation]],
    ['unknown', 'an expired untested write', onlyUntested, [{ ...untested, ...expired }]],
    ['known', 'an accepted untested write', onlyUntested, [{ ...untested, strict: true }]],
    ['unknown', 'another gap', { ...onlyUntested, reasons }, all],
    ['unknown', '--bail', { ...found, ending: 'bail', reasons }, all],
    ['unknown', 'the time limit', { ...found, ending: 'time-limit', reasons }, all],
    [
      'unknown',
      'no swept write',
      { ...onlyUntested, footprints: { ...footprints, swept: [] } },
      all,
    ],
    ['valid', 'a review finding', onlyReview, [{ ...review, ...expired, strict: true }]],
    ['known', 'a strict entry and --nemesis', { ...found, nemesis: ['kill'] }, [...all, gone]],
    [
      'known',
      'a strict entry and --points',
      { ...found, selection: { points: ['calls'] } },
      [...all, gone],
    ],
    ['fixed', 'a strict entry without a finding', found, [...all, gone]],
  ])('is %s for %s', (status, _, results, known) => {
    const sweep = reported(results, known);
    expect(sweep.gate.status).toBe(status);
    expect(campaignOf(results, known).cells[0]?.status).toBe(status);
    const isFailing = /failure|error/.test(outcomesOf(junitSweep(sweep, STARTED)));
    expect(isFailing).toBe(!['known', 'valid'].includes(status));
  });

  it('needs a signature to accept an untested write', () => {
    expect(campaignOf(found, [{ reason: 'any', expires: '2999-01-01' }]).exitCode).toBe(2);
  });

  it('needs an issue or a reason', () => {
    expect(() => campaignOf(found, [{ expires: '2999-01-01' }])).toThrow(/issue.*reason/);
  });

  it('ignores strict in a shard', () => {
    const selection = { shard: { index: 1, count: 2 } };
    expect(reported({ ...found, selection }, [...all, gone]).gate.status).toBe('known');
  });
});

describe('a known file', () => {
  it.each([
    ['known:\n  - { reason: x, expires: 2030-01-01 }', /:2:5: .*signature/],
    ['known:\n  - { signature: a/b, reason: " ", expires: 2030-01-01 }', /:2:31: .*reason/],
    ['known:\n  - { signature: a/b, reason: x, expires: 2030-02-30 }', /:2:43: .*valid date/],
    ['- signature: a/b', /:1:1: /],
  ])('is refused with a position: %j', (text, message) => {
    const read = () => prepareReporting({ known: knownFile(text) });
    expect(read).toThrow(InputError);
    expect(read).toThrow(message);
  });

  it('may be empty, but must exist if it is named', () => {
    for (const text of ['', '# none\n', 'known:\n'])
      expect(readKnownFile(knownFile(text))).toEqual([]);
    expect(() => prepareReporting({ known: 'missing.yaml' })).toThrow(InputError);
  });

  it('can be pasted from the output', () => {
    const violations = found.violations.map((each) => ({ ...each, signature: '*a: "b" #c/d' }));
    const results = { ...found, violations };
    const text = suggestedEntries(reported(results).gate)?.lines.join('\n') ?? '';
    expect(reported(results, readKnownFile(knownFile(text))).gate.status).toBe('known');
  });

  it('is not part of the software that --resume compares, nor is the JUnit file', () => {
    const project = temporaryFolder('project');
    const [known, junit] = [join(project, 'mine.yaml'), join(project, 'reports/junit.xml')];
    writeFileSync(known, '');
    const hash = () => {
      const files = new SoftwareFiles(project, prepareReporting({ known, junit }).files);
      files.add(project);
      return files.read();
    };
    const before = hash();
    for (const path of [known, junit, join(project, 'ordeal.known.yaml')])
      writeFileSync(path, 'known:');
    expect(hash()).toEqual(before);
  });

  it('decides the exit code, and is kept for later reports', () => {
    const directory = dirname(knownFile(JSON.stringify({ known: all })));
    const junit = join(directory, 'junit.xml');
    const reporting = prepareReporting({ junit }, join(directory, 'ordeal.yaml'));
    let text = '';
    const result = (lines: readonly Line[]): void => {
      text = lines.map(plainText).join('\n');
    };
    const output = { result, progress: () => undefined } as unknown as Output;
    const print = (results: SweepResults) =>
      printSweep(
        output,
        { results, directory },
        { system: 'shop' },
        { json: false, verbose: false, reporting },
      );
    expect(print(found)).toBe(0);
    expect(text).toMatch(/^accepted /);
    expect(text.match(/accepted +footprints\/\S+ until 2999-01-01: by design/g)).toHaveLength(3);
    expect(outcomesOf(readFileSync(junit, 'utf8'))).toBe('skipped skipped skipped pass pass');
    expect(storedGate(directory, found)?.status).toBe('known');
    expect(print({ ...found, ending: 'time-limit', reasons })).toBe(2);
    expect(text).toMatch(/^unknown .*--known .*--junit .*--resume/s);
  });
});

it('shows the other violations of a run', () => {
  const sweep = reported(
    { ...found, otherViolations: [{ signature: 'set/lost', text: '3 was lost' }] },
    all,
  );
  expect(terminalSweep(sweep).map(plainText).join('\n')).toMatch(
    /^invalid .*3 was lost\s+Id +set\/lost/s,
  );
  expect(junitSweep(sweep, STARTED)).toContain('type="set/lost">3 was lost</failure>');
});

it('prints the findings', () => {
  expect(terminalSweep(reported(found)).map(plainText).join('\n')).toMatchInlineSnapshot(`
    "invalid  1 violation found in shop, 1 finding for review (sweep of calls on sim, 2 runs, 12.0s, seed 1)
      4 faults at 2 points: 2 violated, 1 not reached, 1 passed
      2 of 3 writes swept
      checkers: charged-once invalid, stats valid
      gap: point-not-reached: 1 fault could not be injected, because the point did not occur again

    1. the retry of POST /orders is refused if COMMIT fails
       Id        footprints/retry-refused:order
       Request   POST /orders
       Response  status 500; the retry got status 409
       Expected  1 new row in orders
                 1 new row in items
       Actual    1 new row in orders
       confirmed with this fault alone in a fresh run (run-2)
       also if app is killed on completing \`COMMIT\` after \`INSERT INTO charges\` (app → db, in the action \`order\`)
       Repeat  REPEAT

    For review (does not affect the exit code)
      POST /orders differs if COMMIT fails
        Id        footprints/partial:order
        Request   POST /orders
        Response  status 500; the retry got status 409
        Expected  1 new row in orders
                  1 new row in items
        Actual    no change
        also if app is killed on completing \`COMMIT\` after \`INSERT INTO charges\` (app → db, in the action \`order\`)

    Untested writes (sweep-untested)
      POST /login is untested: it does not repeat
        Id  footprints/untested:login

    Actions
      order   1 point: 2 violated, 1 not reached (violation 1)
      refund  1 point: 1 passed

    Violated
      c0ffee  \`COMMIT\` after \`INSERT INTO charges\` (app → db, in the action \`order\`): lost-reply, kill

    Not reached
      c0ffee  \`COMMIT\` after \`INSERT INTO charges\` (app → db, in the action \`order\`): hold

    Passed
      beef  \`COMMIT\` after \`INSERT INTO charges\` (app → db, in the action \`refund\`): error

    note: app → mail is encrypted

    To accept a finding, add its entry to ordeal.known.yaml, with your reason
    known:
      - signature: footprints/retry-refused:order
        reason: Not investigated yet
        expires: 2026-09-13
      - signature: footprints/untested:login
        reason: Not investigated yet
        expires: 2026-09-13

    Files   D"
  `);
});

it("keeps users' text as text in HTML and XML", async () => {
  const text = '<img src="x">&\u0001';
  const sweep = reported(footprintSweep(text), [{ ...review, reason: text }]);
  const page = sweepPage({ ...sweep, linkOf: () => null }, { script: '', style: '' });
  expect(page).not.toContain('<img');
  expect(page).not.toContain('Anomaly');
  for (const part of [
    '2 of 3 writes swept',
    'For review',
    'it does not repeat',
    '<pre>  - signature',
  ])
    expect(page.split(part), part).toHaveLength(2);
  expect(await junitErrors({ 'sweep.xml': junitSweep(sweep, STARTED) })).toEqual([]);
});

describe('JUnit', () => {
  it('has a case for each finding and each clean action', () => {
    const xml = junitSweep(reported(found), STARTED);
    expect(outcomesOf(xml)).toBe('failure skipped error pass pass');
    expect(xml).toContain('actual: 1 new row in orders\nfiles: D/run-2\nreproduce: REPEAT');
  });

  it('has distinct names, and no pass for an unfinished action', () => {
    const violations = [...found.violations, ...found.violations];
    const xml = junitSweep(reported({ ...sampleSweep(), violations }), STARTED);
    expect(outcomesOf(xml)).toBe('failure failure error');
    expect(xml).toContain('name="footprints/retry-refused:order (2)"');
  });

  it("lists the findings of a campaign's cell", () => {
    expect(outcomesOf(junitCampaign(campaignOf(found, [])))).toBe('failure failure skipped error');
    const expected = campaignOf(found, [], { expect: 'invalid' });
    expect(outcomesOf(junitCampaign(expected))).toBe('pass skipped skipped skipped');
  });

  it('refuses an unusable path before the sweep', () => {
    const known = knownFile('');
    for (const junit of [known, dirname(known), join(known, 'junit.xml')])
      expect(() => prepareReporting({ known, junit })).toThrow('--junit: cannot write');
  });
});

function stored(results: SweepResults): string {
  const directory = temporaryFolder('stored');
  writeFileSync(join(directory, 'sweep.json'), JSON.stringify(results));
  return directory;
}

it('never shows a fault with a finding for review as passed, even if a release stored it so', () => {
  const similar = found.points.slice(-1).map(({ point }) => ({ point, effect: 'error' as const }));
  const findings = footprints.review.map((each) => ({ ...each, similar }));
  const results = readSweep(
    stored({ ...onlyReview, footprints: { ...footprints, untested: [], review: findings } }),
  );
  expect(results.counts).toMatchObject({ passed: 0, review: 1, violated: 2 });
  expect(readSweep(stored(results))).toEqual(results);
  expect(new Ledger({}, results.points).pending('calls')).not.toContain('beef:error');

  const sweep = reported(results);
  const terminal = terminalSweep(sweep).map(plainText).join('\n');
  const page = sweepPage({ ...sweep, linkOf: () => null }, { script: '', style: '' });
  const xml = junitSweep(sweep, STARTED);
  for (const text of [terminal, page]) expect(text).toContain('in shop, 1 finding for review');
  for (const text of [terminal, page, xml]) expect(text).not.toContain('passed');
  expect(xml).not.toContain('name="refund"');
  expect(terminalSweep(reported(results, [review])).map(plainText)[0]).not.toContain('review');
});

it('gives the whole command that resumes a recorded sweep, also in a later report', () => {
  const results: SweepResults = { ...found, ending: 'time-limit' };
  const directory = stored(results);
  const page = (): string => readFileSync(writeStoredReport(directory), 'utf8');
  writeFileSync(join(directory, 'recorded.yaml'), '');
  expect(page()).toContain('<code>npx --no ordeal sweep --resume ');
  const output = { result: () => undefined, progress: () => undefined } as unknown as Output;
  printSweep(
    output,
    { results, directory },
    { system: 'shop' },
    { json: false, verbose: false, jobs: 1 },
  );
  expect(page()).toContain('<code>npx --no ordeal sweep shop --jobs 1 --resume ');
});
