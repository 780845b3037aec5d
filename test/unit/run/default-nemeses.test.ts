// The default nemeses on a runtime that lacks some of them.

import { expect, it } from 'vitest';
import { resolveRequest } from '../../../src/library/run.ts';
import { defaultNemeses, unavailableDefaults } from '../../../src/run/defaults.ts';
import { createSimRuntime } from '../../../src/runtime/sim/sim-runtime.ts';
import { APPLICATION_NEMESES } from '../../../src/system/application-nemeses.ts';

async function runWithout(abilities, changes = {}, nodes = 3) {
  const { system } = await resolveRequest({ system: 'raft-kv' });
  const lack = { available: false, reason: 'not here', remedy: '' };
  const capabilities = {
    ...(await createSimRuntime().capabilities({ kind: 'program' })),
    ...Object.fromEntries(abilities.map((ability) => [ability, lack])),
  };
  const run = { system: { ...system, ...changes }, nodes, options: {} };
  return { capabilities, run };
}

async function defaultsWithout(abilities, changes, nodes) {
  const { capabilities, run } = await runWithout(abilities, changes, nodes);
  const { nemeses, notes } = defaultNemeses(capabilities, run);
  return { names: nemeses.map(({ name }) => name).join(), notes };
}

it('leaves out an unavailable default, with a note', async () => {
  expect(await defaultsWithout(['pause'])).toEqual({
    names: 'partition,kill,clock',
    notes: ['leaving out the default nemesis pause: not here'],
  });
  const { names } = await defaultsWithout(['pause'], { usualNemeses: APPLICATION_NEMESES });
  expect(names).not.toContain('pause');
});

it.each([
  [['partition', 'kill', 'clock'], ['pause']],
  [['partition', 'kill'], ['pause']],
  [['kill'], []],
])('a run with %j has limits for the unavailable defaults %j', async (nemesis, subjects) => {
  const { capabilities, run } = await runWithout(['pause']);
  const warnings = unavailableDefaults(capabilities, { ...run, nemesis });
  expect(warnings.map(({ subject }) => subject)).toEqual(subjects);
});

it('keeps partitions for several nodes of a system that has one by default', async () => {
  expect((await defaultsWithout([], { nodes: { default: 1 } })).names).toContain('partition');
});

it('keeps a nemesis that the config names, so that the run is refused', async () => {
  const { names } = await defaultsWithout(['pause'], { usualNemeses: [...APPLICATION_NEMESES] });
  expect(names).toContain('pause');
});

it('refuses a single node whose only default is a partition', async () => {
  await expect(defaultsWithout([], { usualNemeses: ['partition'] }, 1)).rejects.toThrow(
    'at least 2 nodes',
  );
});

it('keeps all if none is available, so that the run is refused', async () => {
  expect(await defaultsWithout(['pause', 'kill', 'cut-links', 'skew-clock-rate'])).toEqual({
    names: 'partition,kill,pause',
    notes: [],
  });
});

it.each(['skew-clock-offset', 'skew-clock-rate'])(
  'explains a clock without %s',
  async (ability) => {
    expect(await defaultsWithout([ability])).toEqual({
      names: 'partition,kill,pause',
      notes: ['leaving out the default nemesis clock: not here'],
    });
    expect((await defaultsWithout([ability], { usualNemeses: ['kill'] })).notes).toEqual([]);
  },
);

it('has a limit for an ability that the runtime does not mention', async () => {
  const { capabilities, run } = await runWithout([], { usualNemeses: APPLICATION_NEMESES });
  const available = Object.entries(capabilities).filter(([, each]) => each.available);
  const nemesis = APPLICATION_NEMESES.filter((name) => name !== 'recreate');
  expect(unavailableDefaults(Object.fromEntries(available), { ...run, nemesis })).toMatchObject([
    { subject: 'recreate' },
  ]);
});
