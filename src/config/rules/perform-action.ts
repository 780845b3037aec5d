// Sends the request of an action. Only a listed status or a refused connection shows that it had no
// effect. Timeouts, resets and all other statuses are indeterminate.

import { createRealClock, within } from '../../base/clock.ts';
import { messageOf } from '../../base/errors.ts';
import type { JsonObject } from '../../base/json.ts';
import { clip } from '../../base/text.ts';
import type { NodeId } from '../../node/types.ts';
import { attempt, type Call, fail, info, type Outcome, ok } from '../../system/outcome.ts';
import { sendRequest } from '../clients/send-request.ts';
import type { ClientLinks } from '../definition.ts';
import { urlOf } from './observe.ts';
import type { YamlAction } from './rules-schema.ts';

const SHOWN_LENGTH = 160;

/** Retries go to the next replica, as through a load balancer, and share the operation's timeout. */
export async function performAction(
  action: YamlAction,
  links: ClientLinks,
  values: JsonObject,
  { signal, timeoutMs }: Call,
): Promise<Outcome> {
  const { nodes, home } = links;
  const attempts = 1 + (action.retries ?? 0);
  const clock = createRealClock();
  let indeterminate: Outcome | null = null;
  for (let made = 0; made < attempts && !signal.aborted; made++) {
    const node = nodes[(nodes.indexOf(home) + made) % nodes.length] as NodeId;
    const work = (end: AbortSignal): Promise<Outcome> =>
      attempt(() => sendOnce(action, links, node, values, end)) as Promise<Outcome>;
    const outcome = await within(clock, timeoutMs / attempts, work, signal).catch(unanswered);
    if (outcome.type === 'ok') return outcome;
    // A later refusal says nothing about an earlier attempt.
    if (outcome.type === 'fail' && indeterminate === null) return outcome;
    if (outcome.type === 'info') indeterminate = outcome;
  }
  return indeterminate ?? info('timeout');
}

async function sendOnce(
  action: YamlAction,
  links: ClientLinks,
  node: NodeId,
  values: JsonObject,
  signal: AbortSignal,
): Promise<Outcome> {
  const { process, options } = links;
  const scope = { process, options, ...values };
  const url = urlOf(links, node, action);
  const response = await sendRequest(url, action, scope, { signal, redirect: 'manual' });
  const { status } = response;
  // The status is the result, also if the body is cut off.
  const text = `status ${status}: ${clip(await response.text().catch(() => ''), SHOWN_LENGTH)}`;
  if ([action.fail ?? []].flat().includes(status)) return fail('refused', text);
  const isAcknowledged =
    action.ok === undefined ? response.ok : [action.ok].flat().includes(status);
  return isAcknowledged ? ok() : info(`http-${status}`, text);
}

/** `fetch` keeps the reason in `cause`. */
function unanswered(error: unknown): Outcome {
  const { cause } = error as Error;
  return cause === undefined
    ? info('timeout', messageOf(error))
    : info('no-reply', messageOf(cause));
}
