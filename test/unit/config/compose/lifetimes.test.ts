// Restart policies, and the distinction between jobs and long-running services.

import { expect, it } from 'vitest';
import { composedNodes } from '../../../../src/config/compose/composed-nodes.ts';
import { implementationOf, writeProject } from '../../../support/compose-services.ts';

const read = (services) => implementationOf({ app: {}, ...services }, ['app']);

it.each([
  [{}, undefined],
  [{ restart: 'no' }, undefined],
  [{ restart: false }, undefined],
  [{ restart: 'never' }, undefined],
  [{ restart: 'always' }, { when: 'always' }],
  [{ restart: 'unless-stopped' }, { when: 'always' }],
  [{ restart: 'on-failure:0' }, { when: 'on-failure' }],
  [{ restart: 'on-failure:3' }, { when: 'on-failure', attemptsMax: 3 }],
  [{ deploy: { restart_policy: { max_attempts: 2 } } }, { when: 'always', attemptsMax: 2 }],
  [{ restart: 'always', deploy: { restart_policy: { condition: 'none' } } }, undefined],
])('reads the restart policy of %j', (fields, policy) => {
  expect(read({ app: fields, helper: { ...fields, scale: 2 } }).restartPolicies).toEqual({
    app: policy,
    'helper-1': policy,
    'helper-2': policy,
  });
});

it.each([
  [{ restart: 'allways' }, /yaml:\d+:\d+: restart: expected no, always, .* got "allways"/],
  [{ restart: 'on-failure:-1' }, /got "on-failure:-1"/],
  [{ deploy: { restart_policy: { condition: 'often' } } }, /expected none, on-failure or any/],
  [{ deploy: { restart_policy: { max_attempts: 'many' } } }, /expected an integer/],
  [{ 'x-ordeal': { jbo: true } }, /x-ordeal.jbo is not a supported field/],
  [{ 'x-ordeal': { timeout: '1m' } }, /timeout applies only to jobs/],
  [{ 'x-ordeal': { job: true } }, /app is a job, so it cannot be a node/],
])('rejects %j', (app, message) => {
  expect(() => read({ app })).toThrow(message);
});

it.each([
  ['seed', {}, 'job'],
  ['db-init', { restart: 'on-failure' }, 'job'],
  ['schema', { command: 'python manage.py migrate' }, 'job'],
  ['schema', { command: 'rails db:migrate' }, 'job'],
  ['topics', { command: 'kafka-topics --bootstrap-server kafka:9092 --create' }, 'job'],
  ['worker', { 'x-ordeal': { job: true } }, 'job'],
  ['seed', { 'x-ordeal': { job: false } }, 'service'],
  ['seed', { image: 'cassandra', command: null }, 'service'],
  ['seed', { expose: [7000] }, 'service'],
  ['seed', { restart: 'always' }, 'service'],
  ['tasks', { command: 'sh -c "./manage.py migrate && celery worker"' }, 'service'],
  ['relay', { command: 'relay --db mysql://db/shop' }, 'undecided'],
  ['schema', { command: 'sh -c "sleep 5; psql -f /schema.sql"' }, 'job'],
  ['createbuckets', {}, 'job'],
  ['create-thumbnails', {}, 'undecided'],
  ['create-user-worker', {}, 'undecided'],
  ['init', { command: 'sh -c "./prepare; sleep infinity"' }, 'undecided'],
  ['mailer', { restart: 'no', command: 'mailer --migrate' }, 'undecided'],
])('classifies %s with %j as %s', (name, fields, expected) => {
  const { jobs, possibleJobs } = read({ [name]: fields });
  expect([name in jobs, possibleJobs.includes(name)]).toEqual([
    expected === 'job',
    expected === 'undecided',
  ]);
});

it.each([
  [{}, true],
  [{ stop_signal: 'SIGTERM' }, undefined],
])('with %j, prefers the stop signal of the image: %s', (app, expected) => {
  const { processes } = read({ app }).node({ id: 'app', options: {} });
  expect(processes[0].stop.prefersImage).toBe(expected);
});

it('notes that restartPolicy overrides a disabled restart', () => {
  const folder = writeProject({ a: { restart: 'no' }, b: {}, c: { restart: 'always' } });
  const node = { compose: './compose.yaml', services: ['a', 'b', 'c'] };
  const file = { path: `${folder}/ordeal.yaml`, text: '' };
  const { notes } = composedNodes(file, node, { name: 'test', node, restartPolicy: 'always' });
  expect(notes.filter((note) => note.includes('restartPolicy'))).toEqual([
    expect.stringContaining('also restarts a,'),
  ]);
});
