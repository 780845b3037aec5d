import { describe, expect, it } from 'vitest';
import { flagName } from '../../../src/cli/command.ts';
import { commands } from '../../../src/cli/commands/index.ts';
import { createProgram } from '../../../src/cli/program.ts';
import { runOptions } from '../../../src/cli/run/options.ts';
import { systems } from '../../../systems/index.ts';
import { runCommand } from '../../support/command-line.ts';

const program = createProgram({ output: null, version: '0' }, () => undefined);

describe('ordeal --help', () => {
  const groups = program.helpInformation().trim().split('\n\n').slice(3);
  const namesIn = (text) => [...text.matchAll(/^ {2}([a-z]+) /gm)].map(([, name]) => name);

  it('starts with the five commands for a newcomer', () => {
    expect(groups[0]).toMatch(/^Getting started:/);
    expect(namesIn(groups[0])).toEqual(['run', 'init', 'validate', 'explain', 'open']);
  });

  it('lists every command once', () => {
    expect(groups.flatMap(namesIn)).toEqual([...commands.map(({ name }) => name), 'help']);
  });
});

it('ordeal run --help starts with the common options, and omits none', () => {
  const help = program.commands.find((command) => command.name() === 'run').helpInformation();
  expect(help.split('\n\n')[3]).toMatch(/^Common:\n {2}--time-limit /);
  expect(help.match(/(?<=^ {2})--[a-z-]+/gm).sort()).toEqual(
    [...Object.keys(runOptions), 'dryRun', 'known', 'reporter'].map(flagName).sort(),
  );
});

it.each(program.commands.map((command) => [command.name(), command]))(
  'the options of %s mention only flags that the command has',
  (_, command) => {
    const flags = command.options.map(({ long }) => long);
    const mentioned = command.options.flatMap(
      ({ description }) => description.match(/--[a-z-]+/g) ?? [],
    );
    expect(mentioned.filter((flag) => !flags.includes(flag))).toEqual([]);
  },
);

describe('ordeal list systems', () => {
  const list = (...words) => runCommand(['list', 'systems', ...words]);

  it('prints one line per system, and keeps the details in JSON', async () => {
    const entries = JSON.parse((await list('--json')).text).systems;
    const lines = (await list()).text.split('\n').slice(1, -1);
    expect(lines.map((line) => line.trim().split(' ')[0])).toEqual(entries.map(({ name }) => name));
    expect(entries[0].details).toHaveProperty('workloads');
  });

  it('prints the details of a named system', async () => {
    const { text } = await list('raft-kv');
    expect(text.match(/workloads: .*/g)).toEqual([
      `workloads: ${systems.get('raft-kv').workloads.join(', ')}`,
    ]);
  });

  it('prints the details of every system with --verbose', async () => {
    const { text } = await list('--verbose');
    expect(text.match(/^ +workloads: /gm)).toHaveLength(text.match(/^ {2}\S/gm).length);
  });

  it('rejects an unknown name', async () => {
    const { failure } = await list('raft-k');
    expect(failure.message).toBe("'raft-k' is not in the list of systems");
  });
});
