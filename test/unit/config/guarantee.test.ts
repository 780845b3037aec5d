// The guarantee of a config reaches every spec, and the results name what was and was not checked.

import { join } from 'node:path';
import { expect, it } from 'vitest';
import { registryOf } from '../../../src/config/load-config.ts';
import { readYamlConfig } from '../../../src/config/yaml/read-config.ts';
import { image, readyClient } from '../../../src/library/ordeal.ts';
import { checkedGuarantee, guaranteeFacts } from '../../../src/run/judging/guarantee.ts';
import { specOfSeed } from '../../../src/search/simulate-seed.ts';
import { chooseParts } from '../../../src/spec/choose-parts.ts';
import { makeSpec } from '../../../src/spec/make-spec.ts';
import { planHunt } from '../../../src/spec/plan-hunt.ts';
import { uncheckedGuarantees } from '../../../src/verdict/untested/guarantees.ts';
import { currentReproduction } from '../../../src/verify/current-spec.ts';
import { projectWith } from '../../support/project-files.ts';
import { specOfArguments, specOfLibrary, specsOfCampaign } from '../spec/entry-points.ts';

const WORKLOADS = ['list-append', 'total-queue', 'set', 'register', 'bank', 'bounded-staleness'];
const SI = 'snapshot-isolation';
const SET = 'no lost writes, stale reads allowed';
const QUEUE = { workload: 'total-queue' };
const STALE = { workload: 'bounded-staleness' };

function registryWith(fields: object, workloads = WORKLOADS) {
  const node = () => ({ run: image('db:1'), ports: { client: 80 } });
  const file = { path: '/ordeal.config.ts', text: ['db', ...Object.keys(fields)].join('\n') };
  return registryOf(
    { systems: [{ name: 'db', node, workloads, client: () => ({}), ...fields }] },
    file,
  );
}

function plan(fields: object, request: object = {}) {
  const chosen = chooseParts({ system: 'db', ...request }, registryWith(fields));
  return { ...makeSpec(chosen, { runtime: 'docker', capabilities: null, seed: 1 }), ...chosen };
}

function postgresql(...lines: string[]) {
  const text = ['systems:\n  db:', 'compose: ./compose.yaml', 'client: postgresql', ...lines].join(
    '\n    ',
  );
  const folder = projectWith({
    'compose.yaml': 'services: { pg: { image: postgres, expose: [5432] } }',
    'ordeal.yaml': text,
  });
  return { folder, text, path: join(folder, 'ordeal.yaml') };
}

it.each([
  [{}, {}, 'strict-serializable', []],
  [{}, QUEUE, 'exactly-once delivery', []],
  [{}, { workload: 'register' }, 'linearizable', []],
  [{ consistency: ['PL-SI', 'pram'] }, {}, `${SI} and pram`, []],
  [{ consistency: SI }, { consistency: ['serializable'] }, 'serializable', []],
  [{ consistency: 'serializable' }, { consistency: [SI] }, SI, ['serializable']],
  [{ consistency: SI }, { workload: 'set' }, SET, [SI]],
  [
    { consistency: SI },
    { workload: 'register' },
    `${SI} for single-key operations`,
    [`${SI} transactions`],
  ],
  [{ atLeastOnce: true }, QUEUE, 'at-least-once delivery', []],
  [{ atLeastOnce: true }, { ...QUEUE, atLeastOnce: false }, 'exactly-once delivery', []],
  [
    { atLeastOnce: false },
    { ...QUEUE, atLeastOnce: true },
    'at-least-once delivery',
    ['exactly-once delivery'],
  ],
  [{ negativeBalances: true }, { workload: 'bank' }, 'negative balances allowed', []],
  [{ maxVersionsBehind: 0 }, STALE, 'reads at most 5s stale, reads at most 0 versions behind', []],
  [{ maxStaleness: '1s' }, STALE, 'reads at most 1s stale', []],
  [
    { maxStaleness: '1s' },
    { ...STALE, maxStalenessMs: 2_000 },
    'reads at most 2s stale',
    ['reads at most 1s stale'],
  ],
  [
    { availability: 'total', liveness: 'core' },
    { workload: 'set' },
    `${SET}, total availability`,
    [],
  ],
  [
    { liveness: 'core' },
    { workload: 'set', liveness: 'none' },
    SET,
    ['liveness of a healthy core'],
  ],
])('the config %j and the request %j check %s', (fields, request, text, unchecked) => {
  const { spec, system } = plan(fields, request);
  expect(checkedGuarantee(spec).guarantee?.text).toBe(text);
  expect(uncheckedGuarantees(guaranteeFacts(spec, system)).map(({ subject }) => subject)).toEqual(
    unchecked,
  );
});

it('notes a relaxation that the workload does not use', () => {
  expect(plan({ bufferedWrites: true }, QUEUE).notes).toContain(
    "the config's bufferedWrites does not apply to workload total-queue",
  );
});

it('applies to the command line, the library and campaigns', async () => {
  const { folder, path: config } = postgresql(`consistency: ${SI}`, 'bufferedWrites: true');
  const matrix = {
    systems: 'db',
    workloads: 'list-append',
    runtimes: 'docker',
    seeds: 1,
    nemeses: 'kill',
  };
  const specs = [
    await specOfArguments(['run', 'db', '--runtime', 'docker', '--config', config]),
    await specOfLibrary({ system: 'db', runtime: 'docker', config }),
    ...(await specsOfCampaign(folder, matrix, config)),
  ];
  const expected = { consistency: [SI], bufferedWrites: true };
  expect(specs.map(({ settings }) => settings)).toEqual([expected, expected, expected]);
});

it('a hunt samples every workload with its own settings, unless a flag has one', () => {
  const registry = registryWith({ consistency: SI, atLeastOnce: true }, WORKLOADS.slice(0, 3));
  const sampled = (request: object) => {
    const { first } = planHunt({ system: 'db', ...request }, registry, 1);
    const specs = Array.from({ length: 40 }, (_, seed) =>
      specOfSeed({ ...first, spec: { ...first.spec, seed } }, registry),
    );
    return Object.fromEntries(specs.map(({ workload, settings = null }) => [workload, settings]));
  };
  expect(sampled({})).toEqual({
    'list-append': { consistency: [SI] },
    'total-queue': { atLeastOnce: true },
    set: null,
  });
  expect(sampled({ consistency: ['pram'] })).toEqual({ 'list-append': { consistency: ['pram'] } });
});

it('verify keeps the stored settings, and adds those of the current config', () => {
  const fields = { consistency: SI, bufferedWrites: true };
  const current = ({ spec }) =>
    currentReproduction({ spec }, registryWith(fields), {}).spec.settings;
  expect(current(plan({}))).toEqual({ consistency: [SI], bufferedWrites: true });
  const flags = { consistency: ['serializable'], bufferedWrites: false };
  expect(current(plan(fields, flags))).toEqual(flags);
});

it.each([
  ['consistency', 'snapshot'],
  ['consistency', []],
  ['consistency', ''],
  ['bufferedWrites', 'yes'],
  ['atLeastOnce', true],
  ['maxStaleness', 'soon'],
  ['maxStaleness', 500],
  ['maxVersionsBehind', -1],
  ['availability', 99],
  ['liveness', 'all'],
])('refuses %s: %j with its position', (field, value) => {
  const file = postgresql(`${field}: ${JSON.stringify(value)}`);
  expect(() => registryOf(readYamlConfig(file), file)).toThrow(new RegExp(`yaml:5.*${field}`));
  expect(() => registryWith({ [field]: value }, ['list-append'])).toThrow(
    new RegExp(`ts:2.*${field}`),
  );
});

it.each([
  [{}, 'set', ['stale reads', 'listings during faults']],
  [{ listings: 'trusted' }, 'set', ['stale reads']],
  [{}, 'register', []],
])('names what the s3 client does not check with %j in %s', (settings, workload, subjects) => {
  const fields = { client: readyClient('s3', settings), workloads: ['set', 'register'] };
  const { spec, system } = plan(fields, { workload });
  expect(uncheckedGuarantees(guaranteeFacts(spec, system)).map(({ subject }) => subject)).toEqual(
    subjects,
  );
});
