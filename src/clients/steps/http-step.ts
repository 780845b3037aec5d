// Performs a step that is an HTTP request. Each operation of an HTTP mapping is such a step too.

import { namesCredential } from '../../base/secrets/credential-name.ts';
import { START_WITHIN_MS } from '../../base/start-limit.ts';
import type { StepDefinition } from '../../config/steps/definition.ts';
import { type AttemptOptions, attempt, isOutcome } from '../../system/outcome.ts';
import { DOUBTFUL_MS, FirstUse, PERSISTENT_MS } from '../first-use.ts';
import { HTTP_ACCESS } from '../http/access.ts';
import type { Classify } from '../http/classify.ts';
import { type Endpoint, loginProblem } from '../http/endpoint.ts';
import { overdueHandler } from '../http/overdue.ts';
import { fillRequest } from '../http/request.ts';
import { type FilledRequest, HandshakeError, type HttpResponse, type Send } from '../http/send.ts';
import { tokensInHeaders } from '../http/tokens.ts';
import { targetOf } from '../mapping/http-mapping.ts';
import { stepEndpoint } from './instances.ts';
import type { Identity, StepInput, StepResult } from './step.ts';

export interface HttpInput extends Omit<StepInput, 'identity' | 'inspect'> {
  /** Without it, no cookies are kept. */
  readonly identity?: Identity;
}

type Transport = (request: FilledRequest, signal: AbortSignal, send: Send) => Promise<HttpResponse>;

const UNSENT: AttemptOptions = { definite: (error) => error instanceof HandshakeError };

/** `folder` has the files that the request uploads. By default, redirects are not followed. */
export function httpStep(
  step: StepDefinition,
  folder: string,
  classify: Classify,
  transport: Transport = (request, signal, send) => send(request, signal),
): (input: HttpInput) => Promise<StepResult> {
  const watchLogin = loginWatcher(step);
  return async (input) => {
    const { links, node, identity, scope, mapPath = String, signal } = input;
    const request = fillRequest(step, scope, folder);
    // Whatever its name, a capture is a secret once it is sent as one.
    for (const token of tokensInHeaders(Object.entries(request.headers ?? {})))
      links.conceal?.(token);
    const endpoint = stepEndpoint(links, node, step.port);
    const url = endpoint.url + mapPath(request.url);
    const headers = { ...identity?.headers, ...request.headers };
    const cookies = identity?.cookies.named(step.cookieJar);
    const cookie = cookies?.header(url);
    if (cookie) headers['cookie'] = [headers['cookie'], cookie].filter(Boolean).join('; ');
    const onOverdue = overdueHandler(links);
    const sent = await attempt(
      () => transport({ ...request, url, headers, onOverdue }, signal, endpoint.send),
      UNSENT,
    );
    if (isOutcome(sent) && sent.type !== 'ok') return { kind: 'unsent', ...sent.error };
    const response = sent as HttpResponse;
    if (cookies !== undefined && response.headers.has('set-cookie')) {
      for (const value of await cookies.store(response)) links.conceal?.(value);
    }
    const result = classify(response, input);
    // A session renews its own tokens and cookies.
    if (!cookie && Object.keys(identity?.captures ?? {}).length === 0)
      watchLogin(input, endpoint, headers, result);
    return result;
  };
}

/** Ends the run if the servers refuse a step's fixed login, and have never accepted it. */
function loginWatcher(
  step: StepDefinition,
): (input: HttpInput, endpoint: Endpoint, headers: object, result: StepResult) => void {
  const { method, path } = targetOf(step);
  // Each client compiles its own copy of a mapping's step.
  const subject = JSON.stringify(step);
  return ({ links, node }, { isConfigured }, headers, { kind, code, reply }) => {
    if (!(HTTP_ACCESS in links || Object.keys(headers).some(namesCredential))) return;
    // Setup steps and the first observations, which have no process, report a refusal themselves.
    if (!('process' in links) && (!isConfigured || step.retries)) return;
    const status = reply?.http?.status ?? 0;
    // A status that `ok`, `fail` or `absent` lists is a regular answer.
    const problem =
      kind !== 'ok' && code === `http-${status}` ? loginProblem(`${method} ${path}`, status) : null;
    const login = new FirstUse(links, subject);
    // A follower may answer a write with 403, while the leader accepts it.
    const graceMs = status === 401 && !step.retries ? 0 : DOUBTFUL_MS;
    if (problem === null) {
      // An unlisted status, such as 429 for a locked account, does not show that the login works.
      if (kind === 'ok' || (kind === 'refused' && status < 500)) login.accept();
    } else if (isConfigured) login.refuse(node, problem, graceMs);
    else login.refuse(node, problem, PERSISTENT_MS, START_WITHIN_MS);
  };
}
