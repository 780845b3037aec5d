import { CommanderError } from 'commander';
import { describe, expect, it } from 'vitest';
import { flagName } from '../../../src/cli/command.ts';
import { commandGroups, commands } from '../../../src/cli/commands/index.ts';
import { createParser, usageErrorOf } from '../../../src/cli/parser.ts';
import { createProgram } from '../../../src/cli/program.ts';
import { runOptions } from '../../../src/cli/run/options.ts';
import { systems } from '../../../systems/index.ts';
import { runCommand } from '../../support/command-line.ts';

const program = createProgram({ output: null, version: '0' }, () => undefined);

/** Parses a line with the real records, but with actions that only return their input. */
async function parse(line) {
  const seen = { help: '', call: null, error: null };
  const run = async (_context, _operands, options, trailing) => {
    seen.call = { options, trailing };
  };
  const groups = commandGroups.map((group) => ({
    ...group,
    commands: group.commands.map((command) => ({ ...command, load: async () => ({ run }) })),
  }));
  const parser = createParser(groups, { output: null, version: '0' }, () => undefined);
  const writeOut = (text) => {
    seen.help += text;
  };
  for (const each of [parser, ...parser.commands])
    each.configureOutput({ writeOut, getOutHelpWidth: () => 100 });
  await parser.parseAsync(line.split(' '), { from: 'user' }).catch((error) => {
    if (!(error instanceof CommanderError)) seen.error = error;
    else if (error.exitCode !== 0) seen.error = usageErrorOf(error);
  });
  return seen;
}

async function helpOf(line) {
  const { help, ...rest } = await parse(line);
  expect(rest).toEqual({ call: null, error: null });
  return help;
}

const namesIn = (help) => help.match(/(?<=^ {2})(?!ordeal )[a-z]+(?= )/gm);
const flagsIn = (help) => help.match(/(?<=^ {2}(-\w, )?)--[a-z-]+/gm);

describe('the short help', () => {
  it.each(['--help', '-h', 'help'])('%s lists the main commands', async (line) => {
    const help = await helpOf(line);
    expect(namesIn(help).join(' ')).toBe(
      'init validate run sweep open explain replay shrink verify campaign doctor help',
    );
    expect(help).toMatch(/^ {2}ordeal sweep --level scenarios +gate pull requests$/m);
    expect(help).toContain('All commands: ordeal help --all');
  });

  it('describes the command after help, even with --help', async () => {
    expect(await helpOf('help run --help')).toBe(await helpOf('run --help'));
  });

  it.each(commands)('of $name has its main options and an example', async (command) => {
    const { name, options, mainOptions } = command;
    const help = await helpOf(`${name} --help`);
    const flags = [...(mainOptions ?? Object.keys(options)), 'help'].map(flagName);
    expect(flagsIn(help).sort()).toEqual(flags.sort());
    expect(help).toContain(`Examples:\n  ordeal ${name}`);
    expect(help.includes(`ordeal help ${name} --all`)).toBe(mainOptions !== undefined);
  });

  it.each([
    ['run', '--bug'],
    ['sweep', '--negative-balances'],
    ['campaign', '--submitted'],
  ])('of %s omits %s, also from the examples', async (name, flag) => {
    expect(await helpOf(`help ${name}`)).not.toContain(flag);
  });

  it.each([
    ['bisekt', 'bisect'],
    ['help bisekt', 'bisect'],
    ['run --livenes none', '--liveness'],
    ['sweep --time-limt 1m', '--time-limit'],
  ])('does not affect the suggestion for %s', async (line, name) => {
    expect((await parse(line)).error.hint).toBe(`did you mean ${name}?`);
  });
});

describe('--all', () => {
  it.each(['--help --all', '--all -h', 'help --all'])(
    '%s lists every command once',
    async (line) => {
      expect(namesIn(await helpOf(line))).toEqual([...commands.map(({ name }) => name), 'help']);
    },
  );

  it.each(commands)(
    'lists every option and example of $name',
    async ({ name, options, examples }) => {
      const help = await helpOf(`${name} --help --all`);
      expect(flagsIn(help).sort()).toEqual([...Object.keys(options), 'help'].map(flagName).sort());
      for (const { line } of examples) expect(help).toContain(line);
    },
  );

  it.each(['run --all --help', 'help run --all', 'help --all run'])(
    '%s starts with the common options, and omits none',
    async (line) => {
      const help = await helpOf(line);
      expect(help.split('\n\n')[3]).toMatch(/^Common:\n {2}--time-limit /);
      expect(flagsIn(help).sort()).toEqual(
        [...Object.keys(runOptions), 'dryRun', 'known', 'reporter', 'help'].map(flagName).sort(),
      );
    },
  );

  it('is accepted without --help only by a command that has its own', async () => {
    expect((await parse('run --all')).error.message).toBe("unknown option '--all'");
    expect((await parse('clean --all')).call.options.all).toBe(true);
    expect(await helpOf('clean --all --help')).toMatch(/^Usage: ordeal clean/);
  });

  it('belongs to the other program after --', async () => {
    expect((await parse('sweep --bail -- t --help --all')).call.trailing).toEqual([
      't',
      '--help',
      '--all',
    ]);
    expect(await helpOf('sweep --help -- t --all')).toBe(await helpOf('sweep --help'));
  });
});

describe('--budget', () => {
  it.each([
    ['sweep', 'timeLimit'],
    ['hunt s', 'time'],
    ['campaign f', 'timeBudget'],
    ['submit swarm f', 'deadline'],
    ['export slurm f', 'deadline'],
  ])('of %s is another name for %s', async (line, key) => {
    const alias = flagName(key);
    const { call } = await parse(`${line} --budget 7s`);
    expect(call.options[key]).toBe(7_000);
    expect(call.options).not.toHaveProperty('budget');
    expect((await parse(`${line} ${alias} 7s`)).call).toEqual(call);
    expect((await parse(`${line} ${alias} 7s --budget 8s`)).error.hint).toBe('pass only --budget');
    for (const flag of [alias, '--budget']) {
      expect((await parse(`${line} ${flag} x`)).error.message).toBe(
        `${flag}: 'x' is not a valid duration`,
      );
    }
  });

  it('is independent of the duration of each run in a hunt', async () => {
    const { call } = await parse('hunt s --budget 7s --time-limit 2s');
    expect(call.options).toMatchObject({ time: 7_000, timeLimit: 2_000 });
  });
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
