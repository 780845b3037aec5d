// Reads steps. The values have passed the schema, and each error is an `InputError` with a position.

import { METHODS } from '../../clients/mapping/http-mapping.ts';
import type { Selector, Step, StepKind } from '../../clients/steps/step.ts';
import type { LocatedValue } from '../../yaml/located-value.ts';
import { DATABASE_KINDS, readDatabaseStep } from '../databases/read-database-step.ts';
import { checkName, durationOf, theOneOf } from '../rules/fields.ts';
import { readStubStep } from '../stubs/read-stub-step.ts';
import type { StepContext } from './context.ts';
import type { StepDefinition } from './definition.ts';
import { readFieldPlaceholders } from './placeholders.ts';
import { BODY_FIELDS, readHttpStep } from './read-http-step.ts';
import { readFunctionStep, readScriptStep } from './read-run-step.ts';
import { readSelector } from './read-selector.ts';
import { readCommandStep, readSourceStep } from './read-service-steps.ts';
import { nodesOf, servicesOf } from './services.ts';
import { stepProperties } from './step-schema.ts';

interface KindReader {
  /** The fields that it takes besides the common ones. */
  readonly fields: readonly string[];
  read(at: LocatedValue, context: StepContext, kind: string): StepKind;
}

/** A script must first start its interpreter or test runner, so it gets longer than a request. */
const SCRIPT_MS = 10_000;
/** The share of each other step in such a flow. It equals the default of `--op-timeout`. */
const STEP_MS = 2_000;
const COMMON_FIELDS = ['service', 'session', 'capture', 'retries', 'timeout'];

const request: KindReader = {
  fields: [...BODY_FIELDS, 'variables', 'headers', 'basicAuth', 'cookieJar', 'port', 'ok', 'fail'],
  read: readHttpStep,
};
const query: KindReader = {
  fields: ['port', 'driver', 'url', 'tls', 'user', 'password', 'database'],
  read: (at, context, kind) => readSourceStep(at, kind, readDatabaseStep(at, context), context),
};
const readers: Readonly<Record<string, KindReader>> = {
  ...Object.fromEntries(METHODS.map((method) => [method, request])),
  ...Object.fromEntries(DATABASE_KINDS.map((kind) => [kind, query])),
  stub: {
    fields: [],
    read: (at, context, kind) =>
      readSourceStep(at, kind, readStubStep(at, context.system), context),
  },
  command: { fields: [], read: readCommandStep },
  run: {
    fields: ['port', 'ok', 'fail'],
    read: (at, context) => (isFunction(at) ? readFunctionStep : readScriptStep)(at, context),
  },
};

/** An action or a check: one step, or `steps`. */
export function readFlow(at: LocatedValue, context: StepContext): readonly Step[] {
  const list = at.field('steps');
  if (list === null) return [readStep(at, context)];
  refuseOtherFields(at, [], 'steps', 'move it into a step');
  return readSteps(list, context);
}

/** Each step may use the captures of the earlier ones. */
export function readSteps(list: LocatedValue | null, context: StepContext): readonly Step[] {
  const steps: Step[] = [];
  for (const at of list?.items() ?? []) {
    steps.push(readStep(at, { ...context, names: [...context.names, ...capturedBy(steps)] }));
  }
  return steps;
}

export function capturedBy(steps: readonly Step[]): readonly string[] {
  return steps.flatMap(({ captures }) => [...captures.keys()]);
}

/** The time that steps need because of a `timeout` or a script; 0 if `--op-timeout` is enough. */
export function neededMs(steps: readonly Step[]): number {
  const limits = steps.map(
    ({ timeoutMs, program, retries }) =>
      (timeoutMs ?? (program === undefined ? 0 : SCRIPT_MS)) * (1 + retries),
  );
  return limits.some((ms) => ms > 0) ? limits.reduce((sum, ms) => sum + (ms || STEP_MS), 0) : 0;
}

function isFunction(at: LocatedValue): boolean {
  return typeof (at.field('run') ?? at).value === 'function';
}

function readStep(at: LocatedValue, context: StepContext): Step {
  const { role, sessionNames } = context;
  const { retries = 0, session, cookieJar } = at.value as StepDefinition;
  const kind = at.isMap ? theOneOf(at, Object.keys(readers)) : 'run';
  const reader = readers[kind] as KindReader;
  refuseOtherFields(at, [kind, ...COMMON_FIELDS, ...reader.fields], kind, 'remove it');
  if (session === true && sessionNames === null)
    throw at.problem('session: there is no session that this step can use');
  const mayUseSession = sessionNames !== null && (session ?? role !== 'setup');
  const names = [...context.names, ...(mayUseSession ? sessionNames : [])];
  const step = reader.read(at, { ...context, names }, kind);
  // A query must not depend on the application being able to log anybody in.
  const needsLogin =
    reader === request || kind === 'run' || step.uses.some((name) => sessionNames?.includes(name));
  return {
    ...step,
    at,
    placeholders: readFieldPlaceholders(at, [kind, ...reader.fields], names),
    nodes: nodesOf(servicesOf(at, context.targets)),
    cookieJar,
    usesSession: mayUseSession && needsLogin,
    captures: readCaptures(at),
    retries,
    timeoutMs: durationOf(at.field('timeout')),
  };
}

function readCaptures(step: LocatedValue): ReadonlyMap<string, Selector> {
  const fields = step.field('capture')?.fields() ?? [];
  for (const [, at] of fields) checkName(at, ['id', 'process', 'options']);
  return new Map(fields.map(([name, at]) => [name, readSelector(at)]));
}

function refuseOtherFields(
  at: LocatedValue,
  allowed: readonly string[],
  kind: string,
  hint: string,
): void {
  for (const name of Object.keys(stepProperties)) {
    const field = at.field(name);
    if (field !== null && !allowed.includes(name))
      throw field.problem(`${name} cannot be used with ${kind}`, hint);
  }
}
