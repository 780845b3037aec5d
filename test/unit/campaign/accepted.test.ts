// When a campaign combines results, an accepted violation must not displace anything else.

import { expect, it } from 'vitest';
import { withKnown } from '../../../src/campaign/applied-known.ts';
import { makeBlob } from '../../../src/campaign/blob.ts';
import { frameBlob } from '../../../src/campaign/blob-frames.ts';
import { mergeBlobs } from '../../../src/campaign/merge.ts';
import { outcomeOfEnd, withHunted } from '../../../src/campaign/run-end.ts';
import { Submission } from '../../../src/campaign/submission.ts';
import { resultsOfHistory } from '../../../src/check/history-results.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { judged, planOfSeeds, ran, summaryOf } from './support/campaigns.ts';

const today = '2026-06-15';
const { plan } = planOfSeeds(1);
const [cell] = plan.cells;
const entry = { signature: 'c/stale', reason: 'tracked', expires: today, strict: false };
const applied = { file: 'known.yaml', known: [entry], today };
const cells = withKnown(plan.cells, applied);
const stale = judged('invalid', { signature: 'c/stale' });
const alsoLost = { ...stale, others: [{ signature: 'c/lost', summary: 'lost' }] };
const alsoDown = { ...stale, doubts: ['no-recovery'] };
const anomalies = [{ kind: 'stale', summary: 'stale', ops: [] }];
const staleRun = resultsOfHistory({ c: { verdict: 'invalid', anomalies } }, [], []);
const passedRun = (...doubts) => resultsOfHistory({ c: { verdict: 'valid' } }, [], doubts);
const blobOf = (end) =>
  makeBlob({ plan, shard: '1/1', startedAt: '', wallMs: 1, results: [ran(cell.id, end)] });

it("a shard's retry with an accepted violation does not replace a new one", () => {
  const folder = temporaryFolder('submit');
  const note = () => undefined;
  const submission = new Submission({ plan, cells, shards: 1, out: folder, folder, today, note });
  for (const end of [alsoLost, stale])
    submission.receive(1, frameBlob(JSON.stringify(blobOf(end))).join('\n'), end === stale);
  expect(summaryOf(plan, submission.results(), today, cells).exitCode).toBe(1);
});

it.each([
  ['no-recovery', alsoDown],
  ['c/lost', { ...stale, findings: [{ kind: 'unconfirmed', signature: 'c/lost', text: '' }] }],
])('two blobs of a cell conflict if only one has %s', (name, end) => {
  const blobs = [stale, end].map((each) => ({ path: 'blob.json', blob: blobOf(each) }));
  expect(() => mergeBlobs(blobs)).toThrow(new RegExp(`conflicting results.*${name}`));
});

it("a strict entry of --known fails although the campaign's own entry accepts a violation", () => {
  const results = [ran(cell.id, stale)];
  const known = [{ ...entry, signature: 'c/lost', strict: true }];
  const gated = withKnown(cells, { ...applied, known }, results);
  expect(summaryOf(plan, results, today, gated).cells[0].status).toBe('fixed');
});

it.each([
  ['the same violation', 'known', stale, staleRun],
  ['a second violation', 'invalid', alsoLost, staleRun],
  ['two violations', 'invalid', alsoLost, passedRun({ code: 'faults-met-nothing', text: '' })],
  ['an outage beside a violation', 'unknown', alsoDown, staleRun],
  ['an outage', 'unknown', judged('unknown', { doubts: ['no-recovery'] }), passedRun()],
  [
    'an undecided check',
    'valid',
    judged('unknown', { doubts: ['checker-undecided'] }),
    passedRun(),
  ],
])('a hunt that saw %s before it stored the run is %s', (_, status, hunted, stored) => {
  const results = [ran(cell.id, withHunted(stored, outcomeOfEnd(hunted)))];
  expect(summaryOf(plan, results, today, cells).cells[0].status).toBe(status);
});

it.each([
  ['stale-read', 'pause', 0],
  ['stale-read', 'kill', 1],
  ['lost-write', 'pause', 1],
])('another blob of an accepted cell with %s under %s gives exit code %d', (id, kind, code) => {
  const under = (id, kind) => {
    const finding = { kind: 'violation', signature: 'c/stale', id, text: '', faultKinds: [[kind]] };
    return { path: 'blob.json', blob: blobOf({ ...stale, violations: [finding] }) };
  };
  const known = [{ ...entry, signature: 'stale-read', faults: ['pause'] }];
  const narrow = withKnown(plan.cells, { ...applied, known });
  const blobs = [under('stale-read', 'pause'), under(id, kind)];
  for (const { results } of [mergeBlobs(blobs), mergeBlobs(blobs.toReversed())]) {
    expect(summaryOf(plan, results, today, narrow).exitCode).toBe(code);
    expect(summaryOf(plan, results, today, cells).exitCode).toBe(0);
  }
});
