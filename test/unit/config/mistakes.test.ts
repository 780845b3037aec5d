// No mistake in a config is reported as a bug in Ordeal: it is harmless, or the error has a position.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { createRandom } from '../../../src/base/random.ts';
import { describeFailure } from '../../../src/cli/failure.ts';
import { findConfig } from '../../../src/config/find-config.ts';
import { loadConfig, registryOf } from '../../../src/config/load-config.ts';
import { loadSuite, suiteNames } from '../../../src/registry/suites.ts';
import { runCommand } from '../../support/command-line.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { scaled } from '../../support/tiers.ts';
import {
  COMPOSE,
  customWorkload,
  otherSystems,
  PRELUDE,
  simulatedSystem,
  yamlConfig,
} from './complete-configs.ts';
import { type Mutant, mutantsOf, render, replaced, type Tree } from './mutations.ts';

const THROWS = '() => { throw new Error("boom"); }';
const SCRIPT_VALUES = [
  'null',
  '7',
  '-1.5',
  "'x'",
  '{}',
  '[1n]',
  THROWS,
  'async () => { throw 7; }',
];
const YAML_VALUES = ['null', '-1.5', 'x', '""', '[]', '[null]', '{a: b}', '.nan'];

const folder = temporaryFolder('mistakes');
writeFileSync(join(folder, 'compose.yaml'), COMPOSE);
const simulated = { systems: [simulatedSystem], workloads: [customWorkload] };

let files = 0;

/** Each module gets a new name, because Node.js caches them by path. */
function write(text: string, extension = 'mjs'): string {
  const path = join(folder, `config-${files++}.${extension}`);
  writeFileSync(path, text);
  return path;
}

const moduleOf = (tree: Tree): string => `${PRELUDE}\nexport default ${render(tree)}`;

function sample(mutants: readonly Mutant[]): readonly Mutant[] {
  return createRandom(1).shuffle(mutants).slice(0, scaled(mutants.length));
}

function run(config: string, ...more: string[]) {
  const words = 'run store --runtime sim --seed 1 --time-limit 1s --nemesis-interval 100ms';
  return runCommand([
    ...words.split(' '),
    '--config',
    config,
    '--out',
    join(folder, 'runs'),
    ...more,
  ]);
}

/** Loads a config without the module loader, which is too slow for a thousand of them. */
function loadFailure(tree: Tree) {
  const text = moduleOf(tree);
  const config = new Function(text.replace('export default', 'return'))();
  try {
    registryOf(config, { path: join(folder, 'config.mjs'), text });
    return null;
  } catch (error) {
    return describeFailure(error);
  }
}

/** `usage`: the command names something that the config lost. `node`: a node does not start. */
function isReportedWell(failure): boolean {
  if (failure === null || ['usage', 'node'].includes(failure.code)) return true;
  return failure.code === 'input' && /^\S+\.(mjs|yaml):\d+(:\d+)?: /.test(failure.message);
}

async function badlyReported(mutants: readonly Mutant[], failureOf) {
  const found: unknown[] = [];
  for (const mutant of sample(mutants)) {
    const failure = await failureOf(mutant);
    if (!isReportedWell(failure)) found.push({ mutant: mutant.name, failure });
  }
  return found;
}

function flagsFor(name: string): string[] {
  if (name.includes('findings')) return ['--finding', 'known'];
  return name.includes('bugs') ? ['--bug', 'lossy'] : [];
}

describe('the complete configs', () => {
  it('are valid before they are mutated', async () => {
    expect(loadFailure({ systems: otherSystems })).toBeNull();
    await loadConfig(write(render(yamlConfig), 'yaml'));
    for (const flags of [[], flagsFor('findings'), flagsFor('bugs')]) {
      const { text, failure } = await run(write(moduleOf(simulated)), ...flags);
      expect(failure).toBeNull();
      expect(text).toContain('silence');
    }
  });
});

describe('with any one field replaced or removed', () => {
  const simulatedMutants = mutantsOf(simulated, SCRIPT_VALUES);
  const fieldOf = ({ name }: Mutant): string =>
    name
      .split(/[.( ]/, 3)
      .join('.')
      .replace(/\.?(=|removed).*/, '') || 'the config';

  it.each([...new Set(simulatedMutants.map(fieldOf))])(
    'in %s, a simulation runs or the error has a position',
    async (field) => {
      const all = simulatedMutants.filter((mutant) => fieldOf(mutant) === field);
      // A broken status is polled until the start times out, which is slow even in simulation.
      const mutants = field === 'systems.0.status' ? sample(all) : all;
      const failureOf = async ({ name, tree }: Mutant) =>
        loadFailure(tree) ?? (await run(write(moduleOf(tree)), ...flagsFor(name))).failure;
      expect(await badlyReported(mutants, failureOf)).toEqual([]);
    },
  );

  it('systems of servers load, or the error has a position', async () => {
    const mutants = mutantsOf({ systems: otherSystems }, SCRIPT_VALUES);
    expect(await badlyReported(mutants, ({ tree }) => loadFailure(tree))).toEqual([]);
  });

  it('ordeal.yaml loads, or the error has a position', async () => {
    const failureOf = ({ tree }: Mutant) =>
      loadConfig(write(render(tree), 'yaml')).then(() => null, describeFailure);
    expect(await badlyReported(mutantsOf(yamlConfig, YAML_VALUES), failureOf)).toEqual([]);
  });
});

describe('the error names the line and the mistake', () => {
  const mark = (source: string): string => `${source} /* here */`;
  const lineOf = (text: string): number => text.split('/* here */')[0].split('\n').length;

  it.each([
    ['systems.0.options', '{ depth: 1 }', 'store: options: expected a list, got {"depth":1}'],
    ['systems.0.options.1.default', 'true', 'options.1.default: expected a number or a string'],
    ['systems.0.nodes.default', "'3'", 'store: nodes.default: expected an integer, got "3"'],
    ['systems.0.nodes.names', '() => ["a"]', 'expected 2 names, got 1'],
    ['systems.0.usualNemeses', "['kil']", "store: unknown nemesis 'kil'"],
    ['systems.0.ready', THROWS, 'store: ready() threw an error: boom'],
    ['systems.0.ready', 'async () => false', 'expected a value, got a promise'],
    ['systems.0.status', "() => 'leader'", 'status() returned an invalid result: expected null or'],
    ['systems.0.status', '(node) => node.nothing.role', 'store: status() threw an error'],
    ['systems.0.nemeses.0.durationMs.maximum', '1', 'maximum: expected at least 50, got 1'],
    [
      'systems.0.nemeses.0.draw',
      '() => ({ targets: { select: "on" } })',
      'targets.select: expected',
    ],
    ['systems.0.findings.0.plan.0.until', '7', 'known.plan.0.until: must be after at (100)'],
    ['systems.0.client', '() => undefined', 'the client of store has no pings.ping'],
    ['workloads.0.create', '() => ({})', 'create() returned an invalid result: missing field'],
  ])('%s: %s', async (path, source, message) => {
    const text = moduleOf(replaced(simulated, path.split('.'), mark(source)));
    const { failure } = await run(write(text));
    expect(failure?.code).toBe('input');
    expect(failure?.message).toContain(message);
    expect(failure?.message).toContain(`.mjs:${lineOf(text)}:`);
  });

  it.each([
    ['a syntax error', 'const a = 1;\nconst b = ; /* here */', 'Unexpected token'],
    ['an error while loading', '\nmissing(); /* here */', 'missing is not defined'],
    ['a misused helper', "import { maelstrom } from 'ordeal';\nmaelstrom(7); /* here */", 'string'],
    ['a function for a config', '\nexport default () => ({}); /* here */', 'exports no systems'],
    [
      'a getter that throws',
      '\nexport default { get systems() { throw new Error("boom"); } }; /* here */',
      'boom',
    ],
  ])('%s', async (_, text, message) => {
    const config = write(text, 'ts');
    for (const command of ['list', 'run', 'validate']) {
      const { failure } = await runCommand([command, '--config', config]);
      expect(failure?.code).toBe('input');
      expect(failure?.message).toContain(message);
      expect(failure?.message).toContain(`.ts:${lineOf(text)}:`);
    }
  });

  it('of options that are a map in YAML', async () => {
    const config = write(
      'systems:\n  a:\n    compose: compose.yaml\n    options: { b: 1 }',
      'yaml',
    );
    await expect(loadConfig(config)).rejects.toThrow(
      '.yaml:4:14: systems.a.options: expected a list, got {"b":1}',
    );
  });
});

it.each([
  [
    'systems.0.invariants.0.ofStatuses',
    '() => () => false',
    'ofStatuses() returned an invalid result',
  ],
  ['workloads.0.create.=>.checkers.0.check', '() => true', 'check() returned an invalid result'],
])('a wrong result of %s is not a violation', async (path, source, message) => {
  const quiet = replaced(
    replaced(simulated, 'systems.0.invariants.0.ofStatuses'.split('.'), '() => () => null'),
    'workloads.0.create.=>.checkers.0.check'.split('.'),
    "() => ({ verdict: 'valid' })",
  );
  const { text } = await run(write(moduleOf(replaced(quiet, path.split('.'), source))));
  expect(text).toMatch(/^unknown/m);
  expect(text).toContain(message);
});

it('a checker that reports invalid without an anomaly makes the run invalid', async () => {
  const config = replaced(
    replaced(simulated, 'systems.0.invariants.0.ofStatuses'.split('.'), '() => () => null'),
    'workloads.0.create.=>.checkers.0.check'.split('.'),
    "() => ({ verdict: 'invalid', anomalies: [] })",
  );
  expect((await run(write(moduleOf(config)))).text).toMatch(/^invalid/m);
});

it('a finding may set an option to a boolean or a list', () => {
  const path = 'systems.0.findings.0.settings.options'.split('.');
  expect(loadFailure(replaced(simulated, path, '{ verbose: true, tags: [1] }'))).toBeNull();
});

it.each(['ordeal.YAML', 'Ordeal.Yml', 'ORDEAL.yaml'])('%s is found and read', async (name) => {
  const project = temporaryFolder('spelling');
  const path = join(project, name);
  writeFileSync(path, `systems:\n  spelt:\n    compose: ${join(folder, 'compose.yaml')}\n`);
  expect(findConfig(project)?.path).toBe(path);
  expect((await runCommand(['list', 'systems', '--config', path])).text).toContain('spelt');
});

it('numbers among the arguments and variables of a node become strings', () => {
  const node = () => ({
    run: { kind: 'command', path: 'x' },
    args: [1],
    env: { A: 2 },
    ports: { a: 1 },
  });
  const { systems } = registryOf({ systems: [{ name: 'a', node }] }, { path: 'a.mjs', text: '' });
  const [main] = systems.get('a').implementation.node({ options: {} }).processes;
  expect(main).toMatchObject({ args: ['1'], env: { A: '2' } });
});

it.each(suiteNames)('the suite %s, which is not checked when it loads, is valid', async (name) => {
  const file = { path: name, text: '' };
  const { config } = await loadSuite(name);
  const { systems } = registryOf(config, file);
  expect(systems.get(name)?.source?.file).toBe(name);
});
