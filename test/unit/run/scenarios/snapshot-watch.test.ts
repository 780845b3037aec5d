// The log lines that prove the install of a snapshot.

import { expect, it } from 'vitest';
import { logTemplate } from '../../../../src/run/scenarios/log-template.ts';
import { SnapshotWatch } from '../../../../src/run/scenarios/snapshot-watch.ts';

/** n3 is away, and `node` logs the line after its return. */
function proves(line, { node = 'n3', leader = 'n1', isDeclared = false, meanwhile } = {}) {
  const watch = new SnapshotWatch(isDeclared);
  const event = `logs ${logTemplate(line, [])}`;
  watch.noteAway(['n3']);
  meanwhile?.(watch, event);
  watch.noteAvailable(['n3']);
  watch.observe(node, event, 1e9, leader);
  return watch.install !== undefined;
}

it.each([
  ['I | etcdserver: finished applying incoming snapshot at index 31', true],
  ['{"level":"info","msg":"applied snapshot","current-snapshot-index":31}', true],
  ['[INFO]  nomad.raft: Installed remote snapshot', true],
  ['7:S 02 Jan 2026 03:04:05.678 * MASTER <-> REPLICA sync: Finished with success', true],
  ['I | etcdserver: saved snapshot at index 62', false],
  ['I | etcdserver: recovered store from snapshot at index 62', false],
  ['[INFO]  nomad.raft: restored from snapshot: id=2-40-17', false],
  ['[ERROR] raft: failed to install remote snapshot', false],
  ['[WARN] raft: ignoring installSnapshot request with older term', false],
])('%s: %s', (line, isProof) => {
  expect(proves(line)).toBe(isProof);
});

it.each([
  ['another node logs it', { node: 'n2' }],
  ['the node has become the leader', { leader: 'n3' }],
  ['the node has restarted', { meanwhile: (watch) => watch.noteStopped(['n3']) }],
  [
    'healthy nodes log it too',
    { meanwhile: (watch, event) => watch.observe('n2', event, 0, 'n1') },
  ],
  ['the config declares another event', { isDeclared: true }],
])('"installing snapshot" is no proof if %s', (_, settings) => {
  expect(proves('installing snapshot')).toBe(true);
  expect(proves('installing snapshot', settings)).toBe(false);
});
