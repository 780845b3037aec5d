import { describe, expect, it } from 'vitest';
import { readOptions } from '../../../src/cli/command.ts';
import { runOptions } from '../../../src/cli/run/options.ts';
import { requestOf } from '../../../src/cli/run/request.ts';
import { registryFor } from '../../../src/registry/open.ts';
import { bundled } from '../../../src/registry/registry.ts';
import { repeatArguments, repeatCommand, shellQuote } from '../../../src/report/repeat-command.ts';
import { runDefaults } from '../../../src/run/defaults.ts';
import type { Capabilities, Capability, RuntimeName } from '../../../src/runtime/types.ts';
import { chooseParts } from '../../../src/spec/choose-parts.ts';
import { makeSpec } from '../../../src/spec/make-spec.ts';
import { settingArguments } from '../../../src/spec/settings.ts';
import { raftKv } from '../../../systems/raft-kv/index.ts';

const yes: Capability = { available: true, mechanism: 'test' };
const no: Capability = { available: false, reason: 'test', remedy: 'none' };

function capabilities(clockRate: Capability): Capabilities {
  return {
    kill: yes,
    pause: yes,
    'cut-links': yes,
    'lose-messages': yes,
    'skew-clock-offset': yes,
    'skew-clock-rate': clockRate,
  };
}

/** Flags as on a command line, with their names resolved. */
function choose(system, texts, registry = bundled) {
  return chooseParts(requestOf(system, readOptions(runOptions, texts)), registry);
}

/** `taken` is what the planted bug sets, as it is announced. */
function plan(texts = {}, runtime: RuntimeName = 'process', system = 'raft-kv', clockRate = yes) {
  const chosen = choose(system, texts);
  const planned = makeSpec(chosen, { runtime, capabilities: capabilities(clockRate), seed: 42 });
  return { ...planned, taken: settingArguments(chosen.inherited).join(' ') };
}

describe('what is not given', () => {
  it('comes from the system and the defaults', () => {
    const { spec, taken } = plan();
    expect(spec).toEqual({
      system: 'raft-kv',
      workload: 'register',
      nemesis: ['partition', 'kill', 'pause', 'clock'],
      runtime: 'process',
      nodes: 5,
      concurrency: runDefaults.concurrency,
      rate: runDefaults.rate,
      timeLimitMs: runDefaults.timeLimitMs,
      operationTimeoutMs: runDefaults.operationTimeoutMs,
      seed: 42,
      bugs: [],
      keys: runDefaults.keys,
      operationsPerKeyMax: runDefaults.operationsPerKeyMax,
      options: {},
      plan: null,
      profile: null,
      script: null,
      stopOnViolation: false,
      liveness: 'none',
    });
    expect(taken).toBe('');
  });

  it('has no clock faults where the runtime cannot skew clocks, no partitions of one node', () => {
    const { spec } = plan({ nodes: '1' }, 'docker', 'raft-kv', no);
    expect(spec.nemesis).toEqual(['kill', 'pause']);
  });

  it('comes from the planted bug, and is said', () => {
    const bug = raftKv.bugs.find(({ name }) => name === 'unsynced-log');
    const { spec, taken } = plan({ bug: 'unsynced-log' });
    expect(spec.bugs).toEqual(['unsynced-log']);
    expect(spec.nemesis).toEqual(bug?.nemesis);
    expect(spec.nodes).toBe(bug?.settings?.nodes);
    expect(spec.timeLimitMs).toBe(bug?.settings?.timeLimitMs);
    expect(taken).toContain('--nemesis kill');
    expect(taken).toContain(`--nodes ${bug?.settings?.nodes}`);
  });

  it('does not override what is given', () => {
    const { spec, taken } = plan({
      bug: 'unsynced-log',
      nemesis: 'none',
      nodes: '5',
      rate: 'unlimited',
      timeLimit: '1s',
      concurrency: '2',
      workload: 'register',
    });
    expect(spec).toMatchObject({ nemesis: [], nodes: 5, rate: null, timeLimitMs: 1_000 });
    expect(taken).toBe('');
  });
});

describe("a system's own settings", () => {
  const lockPlan = (words) => plan(words, 'sim', 'lock-server', no);

  it('are of the type that the system declares, and are repeated', () => {
    const { spec } = lockPlan({ option: 'ordering=contention,leaseMs=500' });
    expect(spec.options).toEqual({ ordering: 'contention', leaseMs: 500 });
    const words = repeatArguments(spec, null);
    expect(words[words.indexOf('--option') + 1]).toBe('ordering=contention,leaseMs=500');
  });

  it('come from the planted bug, and are said, unless they are given', () => {
    const ofBug = lockPlan({ bug: 'token-reuse' });
    expect(ofBug.spec.options).toEqual({ snapshotEntries: 50 });
    expect(ofBug.taken).toContain('--option snapshotEntries=50');
    const more = lockPlan({ bug: 'token-reuse', option: 'leaseMs=700' });
    expect(more.spec.options).toEqual({ snapshotEntries: 50, leaseMs: 700 });
    const own = lockPlan({ bug: 'token-reuse', option: 'snapshotEntries=9' });
    expect(own.spec.options).toEqual({ snapshotEntries: 9 });
    expect(own.taken).not.toContain('--option');
  });

  it.each([
    ['orderin=ticket', "--option: lock-server has no option 'orderin'", 'did you mean ordering?'],
    [
      'ordering=tickets',
      "--option: ordering 'tickets' is not a valid value",
      'did you mean ticket?',
    ],
    ['leaseMs=0', "--option: leaseMs '0' is below the minimum of 1", 'write it as leaseMs=1000'],
    ['leaseMs=long', "--option: leaseMs 'long' is not a number", 'write it as leaseMs=1000'],
  ])('%s is refused', (option, message, hint) => {
    expect(() => lockPlan({ option })).toThrow(expect.objectContaining({ message, hint }));
  });
});

describe('what does not exist', () => {
  it.each([
    ['raft-kvv', {}, "unknown system 'raft-kvv'", 'did you mean raft-kv?'],
    ['raft-kv', { workload: 'registr' }, "unknown workload 'registr'", 'did you mean register?'],
    ['raft-kv', { nemesis: 'kil' }, "unknown nemesis 'kil'", 'did you mean kill?'],
    [
      'raft-kv',
      { bug: 'stale-reads' },
      "unknown raft-kv bug 'stale-reads'",
      'did you mean stale-read?',
    ],
    [
      'raft-kv',
      { nemesis: 'none,kill' },
      'nemesis none cannot be combined with others',
      'remove none, or use it alone',
    ],
    [
      'raft-kv',
      { nodes: '1', nemesis: 'partition' },
      'nemesis partition needs at least 2 nodes, got 1',
      'raise --nodes, or remove partition from --nemesis',
    ],
  ])('%s %j: %s', (system, texts, message, hint) => {
    expect(() => choose(system, texts)).toThrowError(
      expect.objectContaining({ code: 'usage', message, hint }),
    );
  });
});

describe('a swarm', () => {
  it('draws the load that nobody gave, and nothing for a planted bug or a calm world', () => {
    const drawn = plan({ world: 'swarm', rate: '70', nodes: '5' }, 'sim');
    expect(drawn.open).toEqual([
      'workload',
      'nemesis',
      'concurrency',
      'keys',
      'operationTimeoutMs',
      'shape',
      'options',
    ]);
    expect(drawn.spec).toMatchObject({ rate: 70, nodes: 5 });
    const search = plan({ seeds: '9' }, 'sim');
    expect(search.open).toContain('rate');
    expect(search.spec.rate).toBe(runDefaults.rate);
    expect(plan({ world: 'swarm', bug: 'stale-read' }, 'sim').open).toEqual([]);
    expect(plan({}, 'sim').open).toEqual([]);
  });
});

describe('the command that repeats a run', () => {
  it('is one line that a shell reads as it is meant', () => {
    const { spec } = plan();
    expect(repeatCommand({ ...spec, plan: [] }, "my run's/plan.json")).toBe(
      'npx --no ordeal run raft-kv --runtime process --nodes 5 --workload register ' +
        '--nemesis partition,kill,pause,clock --time-limit 15s --rate 100 --concurrency 10 ' +
        "--keys 5 --ops-per-key 200 --op-timeout 2s --plan 'my run'\\''s/plan.json' --seed 42",
    );
    expect(shellQuote('$(rm -rf /)')).toBe("'$(rm -rf /)'");
    expect(shellQuote('')).toBe("''");
  });
});

it("leaves out a bug's consistency model if the requested workload has none", () => {
  const bug = bundled.systems.get('zab-kv').bugs.find(({ consistency }) => consistency);
  const { spec, taken } = plan({ bug: bug.name, workload: 'lock' }, 'sim', 'zab-kv');
  expect(spec.settings).toBeUndefined();
  expect(taken).not.toContain('--consistency');
});

it('notes that a written plan overrides the interval', () => {
  const { notes } = plan({ plan: 'plan.json', nemesisInterval: '5s' });
  expect(notes.join()).toContain('--nemesis-interval is ignored');
});

it("makes a real server's clock tentative only if the user did not ask for it", async () => {
  const tentative = (chosen) =>
    makeSpec(chosen, { runtime: 'process', capabilities: capabilities(yes), seed: 42 }).spec
      .tentativeNemeses;
  const registry = await registryFor(['redis'], null);
  const chosen = choose('redis', {}, registry);
  const listing = (usualNemeses) => ({ ...chosen, system: { ...chosen.system, usualNemeses } });
  expect(tentative(listing(undefined))).toEqual(['clock']);
  expect(tentative(listing(['kill', 'clock']))).toBeUndefined();
  expect(
    tentative(choose('redis', { nemesis: 'partition,kill,pause,clock' }, registry)),
  ).toBeUndefined();
});
