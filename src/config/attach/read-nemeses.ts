// Turns the `nemeses` of `ordeal.yaml`, which are shell commands, into custom nemeses.

import { parseDuration } from '../../base/duration.ts';
import type { Target } from '../../runtime/faults.ts';
import type { FaultCommands } from '../../system/own-fault.ts';
import type { LocatedValue } from '../../yaml/located-value.ts';
import type { HookLinks, NemesisDefinition } from '../definition.ts';
import { ConfigVariables } from '../variables.ts';
import { checkPlaceholders } from '../yaml/command-placeholders.ts';
import { fillNode } from '../yaml/read-membership.ts';
import { runCommand } from './run-command.ts';

const DURATION_MS = { minimum: 2_000, maximum: 4_000 };

interface Written extends FaultCommands {
  readonly name: string;
  readonly targets?: string;
  readonly deposesLeader?: boolean;
}

/** `at` must match the schema. Throws an `InputError` with the position. */
export function readNemeses(at: LocatedValue, folder: string): readonly NemesisDefinition[] {
  const names = new Set<string>();
  return at.items().map((item) => {
    const { name } = item.value as Written;
    if (names.has(name)) throw item.problem(`two nemeses are named '${name}'`, 'rename one');
    names.add(name);
    return readNemesis(item, folder);
  });
}

function readNemesis(at: LocatedValue, folder: string): NemesisDefinition {
  const {
    name,
    inject,
    heal,
    evidence,
    targets = 'one',
    deposesLeader = false,
  } = at.value as Written;
  const variables = new ConfigVariables(folder);
  variables.use([inject, heal ?? '', evidence ?? ''], at.place);
  // The shell expands them, so their values reach neither the journal nor a dry run.
  const environment = Object.fromEntries(variables.used.map((each) => [each.name, each.value]));
  const run = async (field: string, line: string, { home, host }: HookLinks): Promise<void> => {
    const failure = await runCommand(fillNode(line, home, host()), folder, environment);
    if (failure !== null) throw new Error(`the ${field} command ${failure}`);
  };
  const commands = (node: string, host: string): FaultCommands => ({
    inject: fillNode(inject, node, host),
    ...(evidence && { evidence: fillNode(evidence, node, host) }),
    ...(heal && { heal: fillNode(heal, node, host) }),
  });
  return {
    name,
    deposesLeader,
    durationMs: readDuration(at.field('duration')),
    draw: () => ({ targets: { select: targets } as Target }),
    inject: Object.assign((node: HookLinks) => run('inject', inject, node), {
      commands,
      variables: variables.used,
      notes: ['inject', 'heal', 'evidence'].flatMap((key) => checkPlaceholders(at.field(key))),
    }),
    ...(heal && { heal: (node) => run('heal', heal, node) }),
    ...(evidence && { evidence: (node) => run('evidence', evidence, node).then(() => true) }),
  };
}

function readDuration(at: LocatedValue | null): typeof DURATION_MS {
  if (at === null) return DURATION_MS;
  const ms = Math.round(parseDuration(at.text()) ?? 0);
  if (ms > 0) return { minimum: ms, maximum: ms };
  throw at.problem(`duration: expected a duration, got "${at.text()}"`, 'write it such as 20s');
}
