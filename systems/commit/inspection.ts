// Asks one participant what it holds and what it remembers, for the workload `atomic-commit`.

import type { JsonObject } from '../../src/base/json.ts';
import type { OpError } from '../../src/history/types.ts';
import type { Body, NodeId } from '../../src/node/types.ts';
import type { Completion } from '../../src/system/system.ts';
import type { Requester } from '../wire/requester.ts';

/**
 * `body` asks the participant's own node, which answers with `value`, the ids that were left there,
 * and `decisions`. While something is in doubt there, which the next message may end, it is asked
 * again; what still is when time is up is told as it is.
 */
export async function inspect(
  requester: Requester,
  participant: string,
  { node, body }: { readonly node: NodeId; readonly body: Body },
  deadline = requester.deadline(),
): Promise<Completion> {
  let error: OpError = { code: 'timeout', text: 'no answer in time' };
  let doubtful: Completion | null = null;
  for (let turn = 0; requester.now() < deadline; turn++) {
    const sent = await requester.send(node, body, deadline);
    if (sent.kind === 'answer') {
      const { value, decisions } = sent.body;
      const known = (decisions ?? {}) as JsonObject;
      const found = { participant, applied: value ?? [], decisions: known };
      const answer: Completion = { type: 'ok', value: found };
      if (!Object.values(known).includes('in-doubt')) return answer;
      doubtful = answer;
    } else error = sent.error;
    await requester.backOff(turn, deadline);
  }
  return doubtful ?? { type: 'fail', error };
}
