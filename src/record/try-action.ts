// Performs a drafted action once without faults, with the steps that a sweep would use.

import { valuesOf } from '../../workloads/rules/actions.ts';
import { assert, InputError } from '../base/errors.ts';
import { createRandom, randomSeed } from '../base/random.ts';
import { Flow, looksSecret } from '../clients/steps/flow.ts';
import type { Step, StepResult } from '../clients/steps/step.ts';
import type { Scope } from '../clients/template.ts';
import type { HookLinks } from '../config/definition.ts';
import type { ActionDefinition } from '../config/rules/definition.ts';
import { type ReadAction, readActions } from '../config/rules/read-actions.ts';
import { ConfigVariables } from '../config/variables.ts';
import type { Address } from '../runtime/types.ts';
import { RECORDED_CONFIG } from '../sweep/recorded-files.ts';
import { LocatedFile } from '../yaml/located-file.ts';
import { LocatedValue } from '../yaml/located-value.ts';
import type { BaseSystem } from './recorded-config.ts';

export interface Attempt {
  /** After a success, it lacks the reads that did not work. */
  readonly action: ActionDefinition;
  readonly failure: Failure | null;
}

export interface Failure {
  /** It never quotes the response. */
  readonly text: string;
  /** The index of the step. */
  readonly step?: number;
  readonly status?: number | undefined;
  /** It may contain secrets. */
  readonly response?: string | undefined;
}

export interface AttemptContext extends Pick<BaseSystem, 'folder' | 'targets'> {
  readonly address: Address;
  /** Makes `{id}` unique. */
  readonly serial: number;
  readonly signal: AbortSignal;
  /** Wraps the last step. It must call `send` once. */
  readonly aroundLast?: (send: () => Promise<unknown>) => Promise<unknown>;
}

interface ReadDraft extends ReadAction {
  readonly scope: Scope;
}

/** Generous, because a replay has no faults: a timeout would leave a slow route untested. */
const STEP_MS = 10_000;

export async function tryAction(
  action: ActionDefinition,
  context: AttemptContext,
): Promise<Attempt> {
  try {
    return await performDraft(action, readDraft(action, context), context);
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    return { action, failure: { text: error.message } };
  }
}

async function performDraft(
  action: ActionDefinition,
  { steps, reads, scope }: ReadDraft,
  { address, signal, aroundLast = (send) => send() }: AttemptContext,
): Promise<Attempt> {
  const links = linksTo(address);
  const inspect = async (): Promise<HookLinks> => links;
  const flow = new Flow({ links, inspect, scope, signal, session: null, timeoutMs: STEP_MS });
  const perform = async (step: Step): Promise<StepResult> => {
    const result = await flow.perform({ ...step, timeoutMs: step.timeoutMs ?? STEP_MS });
    signal.throwIfAborted();
    return result;
  };
  let before: readonly StepResult[] = [];
  for (const step of steps) {
    let sent: Promise<StepResult> | undefined;
    const send = (): Promise<StepResult> => {
      sent ??= perform(step);
      return sent;
    };
    if (step === steps.at(-1)) {
      before = await Promise.all(reads.map(perform));
      await aroundLast(send);
    }
    const result = await send();
    if (result.kind === 'ok') continue;
    const { http, text: body = result.text } = result.reply ?? {};
    const sequence = steps.slice(0, steps.indexOf(step)).map(({ label }) => label);
    const text = `${sequence.length > 0 ? `after ${sequence.join(', ')}: ` : ''}${step.label} got ${responseText(result)}`;
    const response = Object.entries(flow.captures)
      .filter(([name]) => looksSecret(name))
      .reduce(
        (rest, [, value]) => rest.replaceAll(String(value), '***'),
        http?.headers.get('location')?.split('?')[0] ?? body,
      );
    return { action, failure: { text, step: sequence.length, status: http?.status, response } };
  }
  const after = await Promise.all(reads.map(perform));
  const { reads: drafted = [], ...rest } = action;
  const kept = drafted.filter((_, index) => isUsable([before[index], after[index]]));
  return { action: kept.length === 0 ? rest : { ...rest, reads: kept }, failure: null };
}

/** A resource may exist only before the write, or only after it. */
function isUsable(results: readonly (StepResult | undefined)[]): boolean {
  return (
    results.some((result) => result?.kind === 'ok') &&
    results.every((result) => (result?.reply?.http?.status ?? 500) < 500)
  );
}

function responseText({ code, reply }: StepResult): string {
  if (code === 'no-capture') return 'a response without a value that a later request needs';
  return reply?.http === undefined ? 'no response' : `status ${reply.http.status}`;
}

function readDraft(
  action: ActionDefinition,
  { folder, targets, serial }: AttemptContext,
): ReadDraft {
  const file = new LocatedFile(RECORDED_CONFIG, '');
  const variables = new ConfigVariables(folder);
  const system = new LocatedValue(file, {});
  const context = {
    system,
    targets,
    folder,
    variables,
    options: [],
    names: [],
    sessionNames: null,
  };
  const [read] = readActions(new LocatedValue(file, { action }), context);
  assert(read !== undefined, 'one action was read');
  const values = valuesOf(createRandom(randomSeed()), read.load, serial);
  return { ...read, scope: { ...variables.scope, ...values } };
}

/** Every request goes to the address at which it was recorded. */
export function linksTo(address: Address): HookLinks {
  const refuse = (): Promise<never> => Promise.reject(new Error('expected an HTTP request'));
  return {
    ...{ home: 'app', nodes: ['app'], allNodes: ['app'], addresses: {}, options: {} },
    address: () => address,
    host: () => address.host,
    url: () => `http://${address.host}:${address.port}`,
    request: refuse,
    exec: refuse,
  };
}
