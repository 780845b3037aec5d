// Reads the steps that bypass the application: a command, a query, or a stub's records.

import type { Json } from '../../base/json.ts';
import { commandStep, sourceStep } from '../../clients/steps/service-steps.ts';
import type { RowSource } from '../../clients/steps/source.ts';
import type { StepKind } from '../../clients/steps/step.ts';
import type { LocatedValue } from '../../yaml/located-value.ts';
import type { StepContext } from './context.ts';
import { knownNamesIn } from './placeholders.ts';
import { readCommandLine } from './read-command-line.ts';

export function readCommandStep(at: LocatedValue, context: StepContext): StepKind {
  const line = at.field('command') as LocatedValue;
  const command = readCommandLine(line, context);
  return {
    label: 'command',
    uses: knownNamesIn(at, line.value as Json, context),
    perform: commandStep(command),
  };
}

export function readSourceStep(
  at: LocatedValue,
  kind: string,
  source: RowSource,
  context: StepContext,
): StepKind {
  const template = [kind, 'user', 'password', 'database'].map(
    (name) => at.field(name)?.value,
  ) as Json;
  context.variables.use(template, at.place, context.names);
  return {
    label: kind,
    uses: knownNamesIn(at, template, context),
    usesTls: source.usesTls,
    packages: source.packages,
    perform: sourceStep(source),
    listPrepared: source.prepared && sourceStep(source.prepared),
  };
}
