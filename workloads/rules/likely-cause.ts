// Interprets the response to an action that was not acknowledged.

import { httpStatusOf, isDenied, REFUSED_MIDWAY } from '../../src/history/expected-error.ts';
import type { Op } from '../../src/history/types.ts';

/** Statuses that may only mean that another action has yet to create something. */
const DEPENDENT = [400, 402, 404, 409, 412, 422];
const TEMPORARY = [408, 423, 425, 429];
/** The codes of steps that are wrong, whatever the state of the application. */
const MISTAKES: ReadonlyMap<string, string> = new Map([
  ['no-capture', 'the capture names the wrong place, or the response is an error page'],
  ['too-large', 'the request returns too much data'],
  ['invalid-step', 'the step has a mistake'],
]);

/** Whether the same request may succeed later. `othersWork`: another action was acknowledged. */
export function mayPass(completion: Op | null, othersWork: boolean): boolean {
  const code = completion?.error?.code ?? '';
  if (MISTAKES.has(code)) return othersWork && code === 'no-capture';
  if (code === REFUSED_MIDWAY) return true;
  const status = completion === null ? null : httpStatusOf(completion);
  if (status === null || status >= 500 || TEMPORARY.includes(status)) return true;
  if (completion?.type === 'fail' && !isDenied(completion)) return true;
  return othersWork && DEPENDENT.includes(status);
}

export function likelyCause(completion: Op): string {
  const code = completion.error?.code ?? '';
  const mistake = MISTAKES.get(code);
  if (mistake !== undefined) return mistake;
  if (code === 'script-failed')
    return 'the script fails; check that it uses the address in ORDEAL_URL';
  const status = httpStatusOf(completion);
  if (status === null) {
    if (code === 'refused') return 'the result is one of those in fail';
    return completion.error?.code === 'timeout'
      ? 'the request takes longer than its timeout or --op-timeout, or the application waits for a missing service'
      : 'the port is wrong, or the application exits on this request; see its log';
  }
  if (status === 401 || status === 403) return 'the credentials are missing, wrong or expired';
  if (status === 429) return 'the application limits the rate of requests';
  if (completion.type === 'fail') {
    return 'the data that the action needs is missing; add a seed job, or an action that creates it (see renewedBy)';
  }
  if (status < 300) return 'the response does not match ok, or its body reports an error';
  if (status < 400)
    return 'a redirect to a login page or another path; check the login, or list the status in ok if it means success';
  if (status === 404 || status === 405) return 'the path or the method is wrong';
  if (status < 500) return 'the application rejects the body or a header';
  return 'the application or a service that it needs is failing; see its log';
}
