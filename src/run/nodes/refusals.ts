// Classifies the errors with which a node declines a request.

import { httpStatusOf, isUnavailable, isUnreached } from '../../history/expected-error.ts';
import { plainWords } from '../../history/refusal.ts';
import type { Op } from '../../history/types.ts';
import type { NodeId } from '../../node/types.ts';

export type Access = 'read' | 'write';

/** The HTTP statuses that send the same request elsewhere: redirects and Misdirected Request. */
const REFERRING = [301, 302, 307, 308, 421];
/** The HTTP statuses with which a working node may refuse a request that its role forbids. */
const DECLINING = [400, 403, 405, 409, 412, 423];
/** Matched against `plainWords`. */
const STARTING =
  /\b(starting|loading|joining|syncing|initiali[sz]|catching-up|not-(yet|ready|joined|a-member)|no-(\w+-)?(leader|quorum)|clusterdown)/;

/** Whether the node did not respond, or says that it is not ready yet. */
export function suggestsStart(op: Op): boolean {
  return isUnreached(op) || STARTING.test(plainWords(`${op.error?.code} ${op.error?.text}`));
}

/** Whether the error says that another node takes such requests. */
export function isReferral(op: Op, access: Access): boolean {
  const text = `${op.error?.code} ${op.error?.text}`;
  if (/EROFS|file ?system/i.test(text)) return false;
  if (access === 'read' && !/leader|primary|master/i.test(text) && /read.?only/i.test(text))
    return false;
  // A redirect that was followed to a dead node is an error.
  return isUnavailable(op) || (REFERRING.includes(httpStatusOf(op) ?? 0) && !isUnreached(op));
}

/** False for server errors and lost connections, which a broken or starting node returns too. */
export function isDeliberate(op: Op, access: Access): boolean {
  if (isReferral(op, access)) return true;
  const status = httpStatusOf(op);
  if (status !== null) return DECLINING.includes(status);
  return op.type === 'fail' && !isUnreached(op) && op.error?.code.startsWith('client-') === false;
}

/** Leaves out the parts that vary: names of nodes, addresses, keys and ids. */
export function patternOf(op: Op, names: readonly NodeId[]): string {
  const text = names.reduce((rest, id) => rest.replaceAll(id, '0'), op.error?.text ?? '');
  const words = text.replace(/\w+/g, (word) => (/\d/.test(word) ? '0' : word));
  return `${op.error?.code} ${httpStatusOf(op)} ${words}`;
}
