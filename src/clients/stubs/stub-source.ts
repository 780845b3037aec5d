// Fetches the requests that a stub has recorded.

import { InputError } from '../../base/errors.ts';
import { clip } from '../../base/text.ts';
import type { RowSource } from '../steps/source.ts';
import type { StubRecords } from './protocol.ts';

export function stubSource(name: string): RowSource {
  return {
    packages: [],
    async read(cluster, _scope, signal) {
      const response = await fetch(cluster.url('records', name), { signal });
      const { requests, unmatched, overflow } = (await response.json()) as StubRecords;
      // In both cases a missing row would be the stub's fault, and not the system's.
      if (overflow !== null) {
        throw new InputError({
          message: `the records of the stub ${name} are incomplete: ${overflow}`,
          hint: 'see docs/reference/outside-services.md#limits',
        });
      }
      if (unmatched.length === 0) return requests;
      throw new InputError({
        message: `the stub ${name} has no reply for ${clip(unmatched.join(', '), 200)}`,
        hint: 'add a reply, or end the replies with "* /*": { status: 404 }',
      });
    },
  };
}
