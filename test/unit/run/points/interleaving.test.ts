// A service whose jobs multiply the paths of its requests gets coarser paths.

import { expect, it } from 'vitest';
import { Interleaving } from '../../../../src/run/points/calls/interleaving.ts';
import { CLIENT } from '../../../../src/runtime/abilities/points.ts';

const call = (name, from = 'app') => ({ from, to: 'db', name });
const point = (id, phase) => ({
  kind: 'calls',
  id: `${id}`,
  phase,
  call: call('SELECT'),
  path: [],
});

it('needs both many points and a job, and is reported once', () => {
  const interleaving = new Interleaving();
  for (let id = 0; id <= 400; id++) expect(interleaving.note(point(id, 'action'))).toBe(false);
  expect(interleaving.note(point('job', 'background'))).toBe(true);
  expect(interleaving.note(point('job', 'background'))).toBe(false);
  expect(new Interleaving().note(point('job', 'background'))).toBe(false);
});

it('keeps the writes before a commit, and the paths of other services', () => {
  const interleaving = new Interleaving(['app']);
  const [request, read, write] = [call('POST /', CLIENT), call('SELECT'), call('INSERT')];
  const path = [request, read, write];
  expect(interleaving.pathOf(write, 'write', [request, read])).toEqual([request]);
  expect(interleaving.pathOf(call('COMMIT'), 'commit', path)).toEqual([request, write]);
  expect(interleaving.pathOf(read, 'read', path)).toEqual([request]);
  expect(interleaving.pathOf(call('SELECT', 'other'), 'read', path)).toEqual(path);
});
