// The settings of MongoDB that permit a finding. live-settings.ts selects among them.

import type { Advice } from 'ordeal';

const MANUAL = 'https://www.mongodb.com/docs/manual';
const LOSSES = ['lost-write', 'set-full/lost-element'];

export const advice: Readonly<Record<string, Advice>> = {
  'write-concern': {
    findings: [...LOSSES, 'diverged-nodes'],
    text: 'The client uses {value}; use `w: majority` (`writeConcern: majority`).',
    source: `${MANUAL}/core/replica-set-rollbacks/`,
  },
  'majority-journal': {
    findings: LOSSES,
    // The journal is buffered in the process, so a kill loses it too.
    faults: ['power', 'kill'],
    text: 'The replica set has `writeConcernMajorityJournalDefault: false`; set it to `true`.',
    source: `${MANUAL}/reference/write-concern/`,
  },
  'stale-reads': {
    findings: ['stale-read'],
    text: 'The client uses `{value}`; use `readPreference: primary` with `readConcern: linearizable`.',
    source: `${MANUAL}/reference/read-concern-linearizable/`,
  },
};
