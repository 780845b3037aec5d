// A step that is an HTTP request.

import type { StepDefinition } from '../../config/steps/definition.ts';
import { attempt, isOutcome } from '../../system/outcome.ts';
import type { Classify } from '../http/classify.ts';
import { fillRequest } from '../http/request.ts';
import { type HttpResponse, send } from '../http/send.ts';
import { urlOf } from './instances.ts';
import type { Perform } from './step.ts';

/** `folder` has the files that the request uploads. */
export function httpStep(step: StepDefinition, folder: string, classify: Classify): Perform {
  return async (input) => {
    const { links, node, identity, scope, mapPath = String, signal } = input;
    const request = fillRequest('', step, scope, folder);
    const url = urlOf(links, node, step.port) + mapPath(request.url);
    const headers = { ...identity.headers, ...request.headers };
    const cookie = [headers['cookie'], identity.cookies.header(url)].filter(Boolean).join('; ');
    if (cookie !== '') headers['cookie'] = cookie;
    const sent = await attempt(() => send({ ...request, url, headers }, signal));
    if (isOutcome(sent) && sent.type !== 'ok') return { kind: 'unsent', ...sent.error };
    const response = sent as HttpResponse;
    for (const value of await identity.cookies.store(response)) links.conceal?.(value);
    return classify(response, input);
  };
}
