// Reads a step with `run`: a script, or a function of a TypeScript config.

import { basename } from 'node:path';
import type { Json } from '../../base/json.ts';
import { functionStep } from '../../clients/steps/function-step.ts';
import { scriptStep } from '../../clients/steps/script-step.ts';
import type { StepKind } from '../../clients/steps/step.ts';
import type { LocatedValue } from '../../yaml/located-value.ts';
import { checkPort } from '../rules/fields.ts';
import { readConditions } from './conditions.ts';
import type { StepContext } from './context.ts';
import type { StepDefinition } from './definition.ts';
import { knownNamesIn } from './placeholders.ts';
import { readCommandLine } from './read-command-line.ts';
import { nodesOf, servicesOf } from './services.ts';

export function readFunctionStep(at: LocatedValue, context: StepContext): StepKind {
  const step = (at.isMap ? at.value : { run: at.value }) as StepDefinition;
  checkPort(at, servicesOf(at, context.targets));
  const perform = functionStep(step, context.role, readConditions(at, context, null));
  return { label: 'a function', uses: context.names, isUserCode: true, perform };
}

export function readScriptStep(at: LocatedValue, context: StepContext): StepKind {
  const line = at.field('run') as LocatedValue;
  const { port } = at.value as StepDefinition;
  const [ok = [0], fail = []] = [readCodes(at.field('ok')), readCodes(at.field('fail'))];
  const both = fail.find((code) => ok.includes(code));
  if (both !== undefined) throw at.problem(`exit code ${both} is in both ok and fail`);
  checkPort(at, servicesOf(at, context.targets));
  knownNamesIn(at, line.value as Json, context);
  const command = readCommandLine(line, context);
  const words = line.isList ? (line.value as readonly string[]) : line.text().trim().split(/\s+/);
  const program = basename(words.find((word) => !word.includes('=')) ?? 'sh');
  const isHurl = words.some((word) => basename(word) === 'hurl');
  const services = context.targets.services.map((each) => ({
    name: each.name,
    nodes: nodesOf([each]),
  }));
  return {
    label: `run ${program}`,
    uses: context.names,
    program,
    isUserCode: true,
    perform: scriptStep({ command, folder: context.folder, port, ok, fail, isHurl, services }),
  };
}

function readCodes(at: LocatedValue | null): readonly number[] | undefined {
  if (at === null) return undefined;
  const codes = [at.value].flat();
  if (codes.every((code) => typeof code === 'number' && code < 256)) return codes as number[];
  throw at.problem(`${at.key}: expected exit codes from 0 to 255, got ${JSON.stringify(at.value)}`);
}
