// A client of job-runner: the manager knows all jobs, and takes one that comes again for the same.

import type { JsonObject } from '../../src/base/json.ts';
import { MaelstromError } from '../../src/node/errors.ts';
import type {
  Client,
  ClientContext,
  Completion,
  Invocation,
  MessagingContext,
} from '../../src/system/system.ts';
import { askUntilCertain } from '../wire/asking.ts';
import { codeName, Requester } from '../wire/requester.ts';
import { managerOf } from './node.ts';

const { keyDoesNotExist, malformedRequest } = MaelstromError;

export async function openJobClient(
  context: MessagingContext & Pick<ClientContext, 'asks'>,
): Promise<Client> {
  const requester = await Requester.open(context);
  const node = managerOf(context.nodes);
  return {
    async invoke({ f, value = null }: Invocation): Promise<Completion> {
      // What comes of it hangs on those who do the job as well: faults there are met.
      for (const worker of context.nodes) context.asks(worker);
      const { id = null, ...job } = value as JsonObject;
      const outcome = await askUntilCertain(requester, {
        ...{ body: { ...job, id, type: f }, node, nodes: [node] },
        ...{ isRead: f === 'result', isIdempotent: true },
        final: [keyDoesNotExist, malformedRequest],
      });
      if (f === 'submit') return outcome.type === 'ok' ? { type: 'ok', value } : outcome;
      if (outcome.type === 'ok') {
        return { type: 'ok', value: { id, ...(outcome.body['value'] as JsonObject) } };
      }
      const isAbsent = outcome.error.code === codeName(keyDoesNotExist);
      return isAbsent ? { type: 'ok', value: { id, state: 'absent' } } : outcome;
    },
    close: () => requester.close(),
  };
}
