// Performs the steps of an action. The last one acknowledges it. It fails only if the first or the
// last step gives a listed result, or if nothing was sent. Everything else is indeterminate.

import { REFUSED_MIDWAY } from '../../history/expected-error.ts';
import { fail, info, type Outcome, ok } from '../../system/outcome.ts';
import { Flow, type FlowParts, looksSecret, stepText } from '../steps/flow.ts';
import type { Step, StepResult } from '../steps/step.ts';

/** `kept` names the captures that checks need. No other is recorded. */
export async function performAction(
  steps: readonly Step[],
  kept: readonly string[],
  parts: FlowParts,
  onAcknowledged?: (captures: Flow['captures']) => void,
): Promise<Outcome> {
  const flow = new Flow({
    isTimed: true,
    isSecret: (name) => looksSecret(name) && !kept.includes(name),
    ...parts,
  });
  const outcome = outcomeOf(steps, await flow.run(steps));
  if (outcome.type === 'ok') onAcknowledged?.(flow.captures);
  const captures = Object.entries(flow.captures).filter(([name]) => kept.includes(name));
  const notes = {
    ...(flow.attempts.length > 0 && { attempts: flow.attempts }),
    ...(captures.length > 0 && { captures: Object.fromEntries(captures) }),
  };
  return Object.keys(notes).length === 0 ? outcome : { ...outcome, notes };
}

export function outcomeOf(
  steps: readonly Step[],
  result: StepResult & { readonly step: Step },
): Outcome {
  const { kind, code, step } = result;
  if (kind === 'ok') return ok();
  if (code === 'no-value') throw step.at.problem(result.text, result.hint);
  const text = steps.length > 1 || result.hint !== undefined ? stepText(step, result) : result.text;
  if (kind === 'indeterminate') return info(code, text);
  if (step === steps[0] || (kind === 'refused' && step === steps.at(-1))) return fail(code, text);
  return info(kind === 'refused' ? REFUSED_MIDWAY : code, text);
}
