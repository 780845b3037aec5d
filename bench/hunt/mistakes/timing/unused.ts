// Mistakes in behaviour that no bundled workload exercised when they were written.

import type { Mistake } from '../mistake.ts';

export const unusedMistakes: readonly Mistake[] = [
  {
    id: 'unused-1',
    system: 'paxos-kv',
    group: 'unexercised',
    file: 'kv/machine.ts',
    from: 'this.#sessions.record(',
    to: "if (operation.f !== 'delete') this.#sessions.record(",
    breaks:
      'A retried command takes effect once. Deletes are treated as idempotent, so a retry removes a value that was written in between.',
  },
  {
    id: 'unused-2',
    system: 'zab-kv',
    group: 'unexercised',
    file: 'kv/same-json.ts',
    from: ' || a.length !== b.length',
    to: '',
    breaks:
      'A compare-and-set succeeds only on the expected value. A list counts as equal to any longer list that starts with it.',
  },
  {
    id: 'unused-3',
    system: 'log-search',
    group: 'unexercised',
    file: 'log-search/line-index.ts',
    from: 'word.toLowerCase()',
    to: 'word',
    breaks:
      'An acknowledged line is found by each of its words. The index is in lower case but the query is not, so a word with a capital is never found.',
  },
  {
    id: 'unused-4',
    system: 'quorum-register',
    group: 'unexercised',
    file: 'quorum-register/node.ts',
    from: '{ length: copies }',
    to: '{ length }',
    breaks:
      'Quorums intersect. With fewer copies than nodes, a register is spread over all nodes while its quorums keep their size.',
  },
  {
    id: 'unused-5',
    system: 'raft-kv',
    group: 'unexercised',
    file: 'raft/core/reads.ts',
    from: 'id: read.id,\n',
    to: 'id: state.round,\n',
    breaks:
      'Every node serves reads. The leader replies with the wrong request id, so reads at followers time out; clients hide this by trying another node.',
  },
  {
    id: 'unused-6',
    system: 'sharded-counter',
    group: 'unexercised',
    file: 'sharded-counter/node.ts',
    from: "only grows');\n      return;",
    to: "only grows');",
    breaks:
      'A refused operation has no effect. A grow-only counter refuses a negative amount and then applies it.',
  },
];
