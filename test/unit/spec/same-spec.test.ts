// The command line, the library, a campaign cell and the Repeat command give the same spec.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { sanitize } from '../../../src/base/text.ts';
import { flagName } from '../../../src/cli/command.ts';
import { runOptions } from '../../../src/cli/run/options.ts';
import { nemesesFor } from '../../../src/faults/possible.ts';
import { registryFor } from '../../../src/registry/open.ts';
import { bundled } from '../../../src/registry/registry.ts';
import { suiteNames } from '../../../src/registry/suites.ts';
import { repeatCommand } from '../../../src/report/repeat-command.ts';
import { flagOf, settingNames } from '../../../src/spec/settings.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { scaled } from '../../support/tiers.ts';
import { specOfArguments, specOfLibrary, specsOfCampaign, wordsOfCommand } from './entry-points.ts';

const folder = temporaryFolder('same-spec');
const systems = fc.constantFrom(...bundled.systems.values());
const between = (min, max) => fc.integer({ min, max });
const rarely = (arbitrary) => fc.oneof({ weight: 5, arbitrary: fc.constant(undefined) }, arbitrary);
const oftenNot = (arbitrary) => fc.option(arbitrary, { nil: undefined, freq: 2 });

/** The settings that a campaign file can express. */
function cellSettings(system) {
  return {
    system: fc.constant(system.name),
    runtime: fc.constantFrom('sim', 'sim', 'process', 'docker'),
    workload: fc.constantFrom(...system.workloads),
    nemesis: fc.shuffledSubarray([...nemesesFor(system)]),
    seed: fc.maxSafeNat(),
    nodes: oftenNot(between(Math.max(2, system.nodes.minimum), 9)),
    concurrency: oftenNot(between(1, 1_000)),
    rate: oftenNot(fc.oneof(fc.constant(null), between(1, 9_999))),
    timeLimitMs: oftenNot(between(1, 600_000)),
    operationTimeoutMs: oftenNot(between(1, 86_400_000)),
    keys: oftenNot(between(1, 10_000)),
    operationsPerKeyMax: oftenNot(between(1, 1_000_000)),
    bugs: rarely(fc.subarray(system.bugs.map(({ name }) => name))),
    world: oftenNot(fc.constantFrom('calm', 'swarm')),
  };
}

/** The other settings that decide a spec. */
function otherSettings(system) {
  const values = ({ choices, minimum = 0, default: usual }) =>
    choices ? fc.constantFrom(...choices) : between(Math.ceil(minimum), 2 * usual + 9);
  const options = (system.options ?? []).map((option) => [option.name, values(option)]);
  const zones = {
    nodes: { eu: ['n1', 'n2'], us: ['n3', 'n4', 'n5'] },
    latencyMs: { eu: { us: 9 } },
  };
  return {
    workload: oftenNot(fc.constantFrom(...system.workloads)),
    options: oftenNot(fc.record(Object.fromEntries(options), { requiredKeys: [] })),
    zones: rarely(fc.constant(zones)),
    nemesisIntervalMs: rarely(between(5_000, 20_000)),
    availability: rarely(fc.constantFrom(0, 1e-7, 0.99, 1)),
    txnLengthMax: rarely(between(1, 100)),
    liveness: oftenNot(fc.constantFrom('core', 'none')),
    invariants: oftenNot(fc.boolean()),
    stopOnViolation: rarely(fc.boolean()),
  };
}

const WORKLOAD_SETTINGS = {
  consistency: ['consistency', fc.subarray(['PL-3', 'snapshot-isolation'], { minLength: 1 })],
  negativeBalances: ['negativeBalances', fc.boolean()],
  bufferedWrites: ['bufferedWrites', fc.boolean()],
  atLeastOnce: ['atLeastOnce', fc.boolean()],
  maxStaleness: ['maxStalenessMs', between(1, 60_000)],
  maxVersionsBehind: ['maxVersionsBehind', between(0, 100)],
};

function withWorkloadSettings(request) {
  const supported = bundled.workloads.get(request.workload)?.settings ?? [];
  const fields = Object.fromEntries(supported.map((name) => WORKLOAD_SETTINGS[name]));
  return fc.record(fields, { requiredKeys: [] }).map((more) => ({ ...request, ...more }));
}

const worldOnlyInSim = (request) =>
  request.runtime === 'sim' ? request : { ...request, world: undefined };

const cellRequests = systems.chain((system) => fc.record(cellSettings(system))).map(worldOnlyInSim);
const allRequests = systems
  .chain((system) => fc.record({ ...cellSettings(system), ...otherSettings(system) }))
  .map(worldOnlyInSim)
  .chain(withWorkloadSettings);

const ms = (value) => value && `${value}ms`;

/** The flags as a user types them, written without the product's table. */
function argumentsOf(request) {
  const flags = {
    runtime: request.runtime,
    workload: request.workload,
    nemesis: request.nemesis.join(',') || 'none',
    seed: request.seed,
    nodes: request.nodes,
    concurrency: request.concurrency,
    rate: request.rate === null ? 'unlimited' : request.rate,
    'time-limit': ms(request.timeLimitMs),
    'op-timeout': ms(request.operationTimeoutMs),
    keys: request.keys,
    'ops-per-key': request.operationsPerKeyMax,
    bug: request.bugs?.join(','),
    world: request.world,
    option: Object.entries(request.options ?? {})
      .map((pair) => pair.join('='))
      .join(','),
    zones: request.zones && fileOf('zones.json', JSON.stringify(request.zones)),
    'nemesis-interval': ms(request.nemesisIntervalMs),
    availability: request.availability?.toFixed(7),
    'txn-length': request.txnLengthMax,
    liveness: request.liveness,
    invariants: { true: 'on', false: 'off' }[request.invariants],
    'stop-on-violation': request.stopOnViolation,
    consistency: request.consistency?.join(','),
    'negative-balances': request.negativeBalances,
    'buffered-writes': request.bufferedWrites,
    'at-least-once': request.atLeastOnce,
    'max-staleness': ms(request.maxStalenessMs),
    'max-versions-behind': request.maxVersionsBehind,
  };
  const words = Object.entries(flags)
    .filter(([, value]) => ![undefined, false, ''].includes(value))
    .flatMap(([flag, value]) => (value === true ? [`--${flag}`] : [`--${flag}`, String(value)]));
  return ['run', request.system, ...words];
}

function matrixOf(request) {
  return {
    systems: request.system,
    workloads: request.workload,
    nemeses: request.nemesis.join(',') || 'none',
    runtimes: request.runtime,
    seeds: request.seed,
    nodes: request.nodes,
    concurrency: request.concurrency,
    rate: request.rate === null ? 'unlimited' : request.rate,
    timeLimit: ms(request.timeLimitMs),
    opTimeout: ms(request.operationTimeoutMs),
    keys: request.keys,
    opsPerKey: request.operationsPerKeyMax,
    bugs: request.bugs?.length > 0 ? request.bugs : undefined,
    world: request.world,
  };
}

function fileOf(name, text) {
  writeFileSync(join(folder, name), text);
  return join(folder, name);
}

/** The spec that the printed Repeat command gives when it is pasted into a shell. */
function repeated(spec, config = null) {
  return specOfArguments(wordsOfCommand(sanitize(repeatCommand(spec, null, config))));
}

/** Checks the property, and that most requests were accepted rather than refused by all. */
async function forRequests(requests, numRuns, compare) {
  let accepted = 0;
  const property = fc.property(requests, async (request) => {
    const result = await specOfLibrary(request).catch((error) => error);
    const fromFlags = specOfArguments(argumentsOf(request));
    if (result instanceof Error) {
      expect(result.code).toMatch(/^(usage|input|capability)$/);
      await expect(fromFlags).rejects.toMatchObject({ code: result.code });
      return;
    }
    accepted++;
    expect(await fromFlags).toEqual(result);
    expect(await repeated(result)).toEqual(result);
    await compare?.(request, result);
  });
  await fc.assert(property, { numRuns });
  expect(accepted).toBeGreaterThan(numRuns / 2);
}

describe('random requests that name their nemeses', () => {
  it('give one spec from the CLI, the library, a campaign cell and the Repeat command', () =>
    forRequests(cellRequests, scaled(800), async (request, spec) => {
      expect(await specsOfCampaign(folder, matrixOf(request))).toEqual([spec]);
    }));

  it('give one spec also with the settings that a campaign file does not have', () =>
    forRequests(allRequests, scaled(1_600)));
});

it('every flag of `ordeal run` is a setting of the request, except those for its output', () => {
  const flags = Object.keys(runOptions).map(flagName);
  expect([...settingNames.map(flagOf), '--json', '--verbose', '--code-coverage'].sort()).toEqual(
    flags.sort(),
  );
});

describe('a user-defined system', () => {
  const config = fileOf(
    'ordeal.config.mjs',
    `export default { systems: [{
      name: 'shop',
      nodes: { default: 3, names: (count) => Array.from({ length: count }, (_, i) => 'web' + i) },
      node: () => ({ run: { kind: 'command', path: 'true' }, ports: { client: 80 } }),
      options: [{ name: 'motd', summary: 'a greeting', default: 'hi' }],
      usualNemeses: ['pause', 'clock'],
      workloads: ['register'],
      client: () => ({}),
      findings: [{ name: 'known', shows: 'x', violation: null, source: 'y', workload: 'register', nemesis: ['kill'] }],
    }] };`,
  );
  const request = { system: 'shop', config, runtime: 'sim', nemesis: ['none'], seed: 1 };

  it('keeps the names of its nodes in the library, which accepts the nemesis none', async () => {
    const spec = await specOfLibrary(request);
    expect(spec).toMatchObject({ names: ['web0', 'web1', 'web2'], nemesis: [], liveness: 'core' });
    expect(await repeated(spec, config)).toEqual(spec);
  });

  it('has a name for each node when a swarm samples their number', async () => {
    const counts = new Set();
    for (let seed = 0; seed < 8; seed++) {
      const spec = await specOfLibrary({ ...request, world: 'swarm', seed });
      expect(spec.names).toHaveLength(spec.nodes);
      counts.add(spec.nodes);
    }
    expect(counts.size).toBeGreaterThan(1);
  });

  it('has its own default nemeses in a campaign, except clock', async () => {
    const matrix = { systems: 'shop', runtimes: 'process', seeds: 1 };
    expect(await specsOfCampaign(folder, matrix, config)).toMatchObject([{ nemesis: ['pause'] }]);
  });

  it('repeats a finding in a swarm, which samples no load for it', async () => {
    const spec = await specOfLibrary({ ...request, finding: 'known', world: 'swarm' });
    expect(await repeated(spec, config)).toEqual(spec);
  });

  it.each(['a\nb', 'a\\nb', 'a,b=c', ' padded ', "it's", '\u001b[2J', '\u202e', '$(exit 1)', ''])(
    'repeats the option value and the binary %j',
    async (text) => {
      const spec = await specOfLibrary({
        ...request,
        options: { motd: text },
        binary: `./${text}`,
      });
      expect(spec).toMatchObject({ options: { motd: text }, program: { path: `./${text}` } });
      expect(await repeated(spec, config)).toEqual(spec);
    },
  );
});

describe('a finding', () => {
  const request = { system: 'etcd', finding: 'stale-reads', runtime: 'process' };

  it.each(suiteNames)('of %s is repeated with the same spec', async (system) => {
    const { findings = [] } = (await registryFor([system], null)).systems.get(system);
    const specs = await Promise.all(
      findings.map(({ name }) => specOfLibrary({ ...request, system, finding: name })),
    );
    expect(await Promise.all(specs.map((spec) => repeated(spec)))).toEqual(specs);
  });

  it('has its plan cut to a shorter time limit', async () => {
    const spec = await specOfLibrary({ ...request, timeLimitMs: 6_000 });
    expect(spec.plan.map(({ until }) => until)).toEqual([5_000, 6_000]);
    expect(await repeated(spec)).toEqual(spec);
  });

  it.each([{ nemesis: ['kill'] }, { nemesis: ['none'] }, { timeLimitMs: 500 }])(
    'gives up its plan for %j',
    async (settings) => {
      expect((await specOfLibrary({ ...request, ...settings })).plan).toBeNull();
    },
  );
});

it('repeats the node names of a Maelstrom program', async () => {
  const request = { system: 'maelstrom', runtime: 'process', binary: './node', nemesis: [] };
  const spec = await specOfLibrary({ ...request, nodeNames: ['a', 'b'] });
  expect(spec).toMatchObject({ nodes: 2, names: ['a', 'b'] });
  expect(await repeated(spec)).toEqual(spec);
});
