// The registry entry of log-search.

import type { System } from '../../src/system/system.ts';
import { comeToNothing } from '../commit/duty.ts';
import { allAnswer, askingFor } from '../replicated/status.ts';
import { LOG_SEARCH_BUGS } from './bugs.ts';
import { openLogSearchClient } from './client.ts';
import { createLogSearch } from './node.ts';

export const logSearch: System = {
  name: 'log-search',
  summary: 'Log search with agents, a collector and a sharded index',
  roles: ['collector', 'shard'],
  moments: [
    { name: 'sync', summary: 'a disk sync starts', event: 'syncs' },
    { name: 'line', summary: 'a line is forwarded', event: 'sends line' },
    { name: 'answer', summary: 'a line is acknowledged', event: 'sends log_ok' },
  ],
  nodes: { default: 5, minimum: 2 },
  implementation: { kind: 'program', create: createLogSearch },
  workloads: ['searching'],
  hunts: { reads: () => [{ type: 'search', word: 'k1' }] },
  progress: 'All nodes are up and connected, with writable disks.',
  bugs: LOG_SEARCH_BUGS,
  invariants: [
    {
      name: 'all-arrives',
      promise: 'A line is indexed within seconds once all nodes are healthy.',
      source: 'Flume User Guide, section Data flow, Reliability',
      duty: { withinMs: () => 5_000, undone: comeToNothing(['waiting']) },
    },
  ],
  openClient: openLogSearchClient,
  status: askingFor('waiting'),
  isReady: allAnswer,
};
