// A step that is a function of a TypeScript config.

import { InputError, messageOf } from '../../base/errors.ts';
import type { Json } from '../../base/json.ts';
import { clip } from '../../base/text.ts';
import type { StepCall, StepDefinition, StepFunction } from '../../config/steps/definition.ts';
import { fail, isOutcome } from '../../system/outcome.ts';
import type { Classify } from '../http/classify.ts';
import { SHOWN_LENGTH } from '../http/responses.ts';
import { redacted } from '../own-links.ts';
import { textOfValue, VARIABLES } from '../template.ts';
import { urlOf } from './instances.ts';
import type { Perform, StepInput, StepRole } from './step.ts';

export function functionStep(step: StepDefinition, role: StepRole, classify: Classify): Perform {
  const { run, port } = step;
  const isCheck = role === 'check';
  return async (input) => {
    const answer = await callOf(input, port)
      .then(run as StepFunction)
      .catch((error: unknown) => {
        if (!isCheck || (error as Error | null)?.name !== 'AssertionError') throw error;
        return fail('refused', messageOf(error));
      });
    if (answer instanceof Response) {
      const { url, status, ok, headers, bodyUsed, redirected } = answer;
      if (redirected)
        throw new Error(
          "fetch followed a redirect, possibly to a login page; pass redirect: 'manual'",
        );
      const text = bodyUsed ? '' : await answer.text();
      return classify({ url, status, ok, headers, text, cut: null }, input);
    }
    if (isOutcome(answer) && answer.type !== 'ok') {
      const text = clip(redacted(input.links, answer.error.text), 2 * SHOWN_LENGTH);
      return {
        kind: answer.type === 'fail' ? 'refused' : 'indeterminate',
        code: answer.error.code,
        text,
      };
    }
    const value = isOutcome(answer) && answer.type === 'ok' ? answer.value : answer;
    if (value === false) {
      return {
        kind: isCheck ? 'refused' : 'indeterminate',
        code: 'false',
        text: 'the function returned false',
      };
    }
    const body = jsonOf(value);
    if ((step.ok ?? step.fail) !== undefined) {
      const http = { url: '', status: 200, ok: true, headers: new Headers(), cut: null };
      return classify({ ...http, text: JSON.stringify(body) }, input);
    }
    return { kind: 'ok', code: 'ok', text: 'done', reply: { text: textOfValue(body), body } };
  };
}

async function callOf(
  { links, node, identity, inspect, scope, signal }: StepInput,
  port: StepDefinition['port'],
): Promise<StepCall> {
  const { [VARIABLES]: _, ...values } = scope;
  const cookie = identity.cookies.header();
  return {
    url: urlOf(links, node, port),
    id: (values['id'] ?? '') as StepCall['id'],
    values,
    headers: { ...identity.headers, ...(cookie !== '' && { cookie }) },
    cluster: await inspect(signal),
    signal,
  };
}

function jsonOf(value: unknown): Json {
  try {
    const text = JSON.stringify(value ?? null, (_, each) =>
      typeof each === 'bigint' ? String(each) : each,
    );
    return JSON.parse(text) as Json;
  } catch (cause) {
    throw new InputError({
      message: 'the function returned a value that is not JSON',
      hint: 'return plain data, or nothing',
      cause,
    });
  }
}
