// Performs a step that is an HTTP request. Each operation of an HTTP mapping is such a step too.

import type { StepDefinition } from '../../config/steps/definition.ts';
import { attempt, isOutcome } from '../../system/outcome.ts';
import type { Classify } from '../http/classify.ts';
import { overdueHandler } from '../http/overdue.ts';
import { fillRequest } from '../http/request.ts';
import { type FilledRequest, type HttpResponse, send } from '../http/send.ts';
import { urlOf } from './instances.ts';
import type { Identity, StepInput, StepResult } from './step.ts';

export interface HttpInput extends Omit<StepInput, 'identity' | 'inspect'> {
  /** Without it, no cookies are kept. */
  readonly identity?: Identity;
}

/** `folder` has the files that the request uploads. By default, redirects are not followed. */
export function httpStep(
  step: StepDefinition,
  folder: string,
  classify: Classify,
  transport: (request: FilledRequest, signal: AbortSignal) => Promise<HttpResponse> = send,
): (input: HttpInput) => Promise<StepResult> {
  return async (input) => {
    const { links, node, identity, scope, mapPath = String, signal } = input;
    const request = fillRequest(step, scope, folder);
    const url = urlOf(links, node, step.port) + mapPath(request.url);
    const headers = { ...identity?.headers, ...request.headers };
    const cookie = identity?.cookies.header(url);
    if (cookie) headers['cookie'] = [headers['cookie'], cookie].filter(Boolean).join('; ');
    const onOverdue = overdueHandler(links);
    const sent = await attempt(() => transport({ ...request, url, headers, onOverdue }, signal));
    if (isOutcome(sent) && sent.type !== 'ok') return { kind: 'unsent', ...sent.error };
    const response = sent as HttpResponse;
    if (identity !== undefined && response.headers.has('set-cookie')) {
      for (const value of await identity.cookies.store(response)) links.conceal?.(value);
    }
    return classify(response, input);
  };
}
