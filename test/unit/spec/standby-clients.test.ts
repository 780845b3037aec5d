import { expect, it } from 'vitest';
import { bundled } from '../../../src/registry/registry.ts';
import { repeatArguments } from '../../../src/report/repeat-command.ts';
import { chooseParts } from '../../../src/spec/choose-parts.ts';
import { makeSpec } from '../../../src/spec/make-spec.ts';
import { gateStandby } from '../../../src/spec/standby-clients.ts';

const choose = (request) => chooseParts({ system: 'raft-kv', ...request }, bundled);
const plan = (request) =>
  makeSpec(choose(request), { runtime: 'sim', capabilities: null, seed: 1 });

it('a gate has standby clients, and fewer without a leader', () => {
  expect(gateStandby(choose({}), 'sim')).toEqual({ standbyClients: 30 });
  expect(gateStandby(choose({}), 'docker', false)).toEqual({ standbyClients: 10 });
  expect(gateStandby(choose({}), 'sim', false)).toEqual({});
});

it('a server can lower their number, but not raise it', () => {
  const chosen = choose({});
  const limited = (standbyClientsMax) => ({
    ...chosen,
    system: { ...chosen.system, standbyClientsMax },
  });
  expect(gateStandby(limited(2), 'docker')).toEqual({ standbyClients: 2 });
  expect(gateStandby(limited(20), 'docker', false)).toEqual({ standbyClients: 10 });
});

it.each([
  { concurrency: 10 },
  { availability: 0.5 },
  { operationsPerKeyMax: 10_000 },
  { system: 'lock-server', workload: 'lock' },
])('a gate with %j has none', (request) => {
  expect(gateStandby(choose(request), 'sim')).toEqual({});
});

it('a config with a concurrency, and a custom workload with a bundled name, have none', () => {
  const chosen = choose({});
  const system = { ...chosen.system, load: { concurrency: 4 } };
  expect(gateStandby({ ...chosen, system }, 'sim')).toEqual({});
  expect(gateStandby({ ...chosen, workload: { ...chosen.workload } }, 'sim')).toEqual({});
});

it('the command that reproduces a run names them', () => {
  const words = repeatArguments(plan({ standbyClients: 30 }).spec, null);
  expect(words.join(' ')).toContain('--concurrency 10 --standby-clients 30');
});

it('a run notes that its workload does not support them', () => {
  const { spec, notes } = plan({ system: 'lock-server', workload: 'lock', standbyClients: 30 });
  expect(spec.standbyClients).toBeUndefined();
  expect(notes).toContainEqual(expect.stringContaining('--standby-clients is ignored'));
});
