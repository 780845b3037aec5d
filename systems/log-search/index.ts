// The registry entry of log-search.

import type { System } from '../../src/system/system.ts';
import { comeToNothing } from '../commit/duty.ts';
import { allAnswer, askingFor } from '../replicated/status.ts';
import { LOG_SEARCH_BUGS } from './bugs.ts';
import { openLogSearchClient } from './client.ts';
import { createLogSearch } from './node.ts';

export const logSearch: System = {
  name: 'log-search',
  summary: 'Agents, a collector and an index in parts: lines of logs that are found by their words',
  roles: ['collector', 'shard'],
  moments: [
    { name: 'sync', summary: 'a node begins to sync its disk', event: 'syncs' },
    { name: 'line', summary: 'a line goes to the next node', event: 'sends line' },
    { name: 'answer', summary: 'a line is acknowledged', event: 'sends log_ok' },
  ],
  nodes: { default: 5, minimum: 2 },
  implementation: { kind: 'program', create: createLogSearch },
  workloads: ['searching'],
  progress: 'All nodes run, their disks take writes, and they reach each other.',
  bugs: LOG_SEARCH_BUGS,
  invariants: [
    {
      name: 'all-arrives',
      promise: 'A line comes to the index within seconds, once all nodes are well.',
      source: 'Flume User Guide, section Data flow, Reliability',
      duty: { withinMs: () => 5_000, undone: comeToNothing(['waiting']) },
    },
  ],
  openClient: openLogSearchClient,
  status: askingFor('waiting'),
  isReady: allAnswer,
};
