// The consistency models: the one table of what each is called, where it comes from, whether it
// knows sessions or real time, what decides it, what it implies and which anomalies it forbids.
//
// Where the sources differ, a name keeps its source. Read-committed is Adya's PL-2; read-atomic,
// causal-cerone, prefix and parallel-snapshot-isolation are those of Cerone, Bernardi and Gotsman
// (2015), which know no sessions; what Biswas and Enea (2019) mean by such names includes sessions
// and is called after them here.

/** How a history is decided: the condition of the room `decide`, or a checker of sessions. */
export type Condition =
  | 'read-uncommitted'
  | 'read-committed'
  | 'cursor-stability'
  | 'monotonic-view'
  | 'monotonic-snapshot-read'
  | 'monotonic-atomic-view'
  | 'read-atomic'
  | 'update-atomic'
  | 'causal'
  | 'consistent-view'
  | 'parallel-snapshot-isolation'
  | 'prefix'
  | 'snapshot-isolation'
  | 'update-serializable'
  | 'serializable'
  | 'sessions';

/** What is known of a model before any history is. */
export interface ModelRecord {
  /** The definition that counts. */
  readonly source: string;
  /** The order among transactions that must be kept besides what they read and wrote. */
  readonly order: 'none' | 'process' | 'realtime';
  readonly condition: Condition;
  /** The models this one implies directly. */
  readonly implies: readonly string[];
  /** The anomalies it forbids beyond those its implied models forbid. */
  readonly forbids: readonly string[];
}

const ADYA = 'Adya 1999';
const CERONE = 'Cerone, Bernardi, Gotsman 2015';
const BISWAS = 'Biswas, Enea 2019';
const TERRY = 'Terry et al. 1994';

/** Weakest first. */
export const MODELS = {
  'read-uncommitted': {
    source: `${ADYA}, PL-1`,
    order: 'none',
    condition: 'read-uncommitted',
    implies: [],
    forbids: ['G0', 'cyclic-versions', 'duplicate-elements', 'garbage-read'],
  },
  'read-committed': {
    source: `${ADYA}, PL-2`,
    order: 'none',
    condition: 'read-committed',
    implies: ['read-uncommitted'],
    forbids: ['G1'],
  },
  'monotonic-view': {
    source: `${ADYA}, PL-2L`,
    order: 'none',
    condition: 'monotonic-view',
    implies: ['read-committed'],
    forbids: [],
  },
  'cursor-stability': {
    source: `${ADYA}, PL-CS`,
    order: 'none',
    condition: 'cursor-stability',
    implies: ['read-committed'],
    forbids: ['lost-update'],
  },
  'monotonic-snapshot-read': {
    source: `${ADYA}, PL-MSR`,
    order: 'none',
    condition: 'monotonic-snapshot-read',
    implies: ['read-committed'],
    forbids: [],
  },
  'monotonic-atomic-view': {
    source: 'Bailis et al. 2013',
    order: 'none',
    condition: 'monotonic-atomic-view',
    implies: ['read-committed'],
    forbids: [],
  },
  'read-atomic': {
    source: CERONE,
    order: 'none',
    condition: 'read-atomic',
    implies: ['monotonic-atomic-view'],
    forbids: ['internal'],
  },
  'update-atomic': {
    source: CERONE,
    order: 'none',
    condition: 'update-atomic',
    implies: ['read-atomic'],
    forbids: ['lost-update'],
  },
  'causal-cerone': {
    source: CERONE,
    order: 'none',
    condition: 'causal',
    implies: ['read-atomic'],
    forbids: [],
  },
  'consistent-view': {
    source: `${ADYA}, PL-2+`,
    order: 'none',
    condition: 'consistent-view',
    implies: ['monotonic-view', 'cursor-stability'],
    forbids: ['G-single'],
  },
  'forward-consistent-view': {
    source: `${ADYA}, PL-FCV`,
    order: 'none',
    condition: 'consistent-view',
    implies: ['consistent-view'],
    forbids: [],
  },
  'parallel-snapshot-isolation': {
    source: CERONE,
    order: 'none',
    condition: 'parallel-snapshot-isolation',
    implies: ['causal-cerone', 'update-atomic'],
    forbids: [],
  },
  prefix: {
    source: CERONE,
    order: 'none',
    condition: 'prefix',
    implies: ['causal-cerone'],
    forbids: [],
  },
  'snapshot-isolation': {
    source: `${CERONE}; ${ADYA}, PL-SI`,
    order: 'none',
    condition: 'snapshot-isolation',
    implies: [
      'forward-consistent-view',
      'monotonic-snapshot-read',
      'monotonic-atomic-view',
      'parallel-snapshot-isolation',
      'prefix',
    ],
    forbids: ['G-nonadjacent'],
  },
  'repeatable-read': {
    source: `${ADYA}, PL-2.99`,
    order: 'none',
    condition: 'serializable',
    implies: ['cursor-stability', 'monotonic-atomic-view'],
    forbids: ['G2-item'],
  },
  'update-serializable': {
    source: `${ADYA}, PL-3U`,
    order: 'none',
    condition: 'update-serializable',
    implies: ['forward-consistent-view'],
    forbids: [],
  },
  'view-serializable': {
    source: `${ADYA}, PL-3`,
    order: 'none',
    condition: 'serializable',
    implies: [],
    forbids: ['garbage-read'],
  },
  serializable: {
    source: `${ADYA}, PL-3`,
    order: 'none',
    condition: 'serializable',
    implies: ['repeatable-read', 'update-serializable', 'snapshot-isolation', 'view-serializable'],
    forbids: ['G2'],
  },
  'read-your-writes': {
    source: TERRY,
    order: 'process',
    condition: 'sessions',
    implies: [],
    forbids: ['garbage-read'],
  },
  'monotonic-reads': {
    source: TERRY,
    order: 'process',
    condition: 'sessions',
    implies: [],
    forbids: ['garbage-read'],
  },
  'monotonic-writes': {
    source: TERRY,
    order: 'process',
    condition: 'sessions',
    implies: [],
    forbids: ['garbage-read'],
  },
  'writes-follow-reads': {
    source: TERRY,
    order: 'process',
    condition: 'sessions',
    implies: [],
    forbids: ['garbage-read'],
  },
  pram: {
    source: 'Brzeziński et al. 2004',
    order: 'process',
    condition: 'sessions',
    implies: ['read-your-writes', 'monotonic-reads', 'monotonic-writes'],
    forbids: [],
  },
  'strong-session-read-uncommitted': {
    source: ADYA,
    order: 'process',
    condition: 'read-uncommitted',
    implies: ['read-uncommitted'],
    forbids: ['G0-process'],
  },
  'strong-session-read-committed': {
    source: ADYA,
    order: 'process',
    condition: 'read-committed',
    implies: ['read-committed', 'strong-session-read-uncommitted'],
    forbids: ['G1c-process'],
  },
  'read-committed-biswas-enea': {
    source: BISWAS,
    order: 'process',
    condition: 'sessions',
    implies: ['strong-session-read-committed'],
    forbids: [],
  },
  'read-atomic-biswas-enea': {
    source: BISWAS,
    order: 'process',
    condition: 'sessions',
    implies: ['read-committed-biswas-enea', 'read-atomic', 'read-your-writes'],
    forbids: [],
  },
  'causal-biswas-enea': {
    source: BISWAS,
    order: 'process',
    condition: 'sessions',
    implies: ['read-atomic-biswas-enea', 'causal-cerone', 'pram', 'writes-follow-reads'],
    forbids: [],
  },
  'strong-session-snapshot-isolation': {
    source: 'Daudjee, Salem 2006',
    order: 'process',
    condition: 'snapshot-isolation',
    implies: ['snapshot-isolation', 'strong-session-read-committed', 'causal-biswas-enea'],
    forbids: ['G-nonadjacent-process', 'G1-process'],
  },
  'strong-session-serializable': {
    source: 'Daudjee, Salem 2004',
    order: 'process',
    condition: 'serializable',
    implies: ['serializable', 'strong-session-snapshot-isolation'],
    forbids: ['G2-process'],
  },
  'linearizable-keys': {
    source: 'Herlihy, Wing 1990, for each key',
    order: 'realtime',
    condition: 'sessions',
    implies: [],
    forbids: ['garbage-read'],
  },
  'strong-read-uncommitted': {
    source: ADYA,
    order: 'realtime',
    condition: 'read-uncommitted',
    implies: ['strong-session-read-uncommitted'],
    forbids: ['G0-realtime'],
  },
  'strong-read-committed': {
    source: ADYA,
    order: 'realtime',
    condition: 'read-committed',
    implies: ['strong-read-uncommitted', 'strong-session-read-committed'],
    forbids: ['G1c-realtime'],
  },
  'strong-snapshot-isolation': {
    source: 'Daudjee, Salem 2006',
    order: 'realtime',
    condition: 'snapshot-isolation',
    implies: ['strong-read-committed', 'strong-session-snapshot-isolation'],
    forbids: ['G-nonadjacent-realtime', 'G1-realtime'],
  },
  'strict-serializable': {
    source: `${ADYA}, PL-SS`,
    order: 'realtime',
    condition: 'serializable',
    implies: [
      'serializable',
      'strong-session-serializable',
      'strong-snapshot-isolation',
      'linearizable-keys',
    ],
    forbids: ['G2-realtime'],
  },
} as const satisfies Record<string, ModelRecord>;

/** The standard name of a consistency model. */
export type Model = keyof typeof MODELS;

/** Other names, Adya's among them. */
export const ALIASES: Readonly<Record<string, Model>> = {
  'PL-1': 'read-uncommitted',
  'PL-2': 'read-committed',
  'PL-2L': 'monotonic-view',
  'PL-CS': 'cursor-stability',
  'PL-MSR': 'monotonic-snapshot-read',
  'PL-2+': 'consistent-view',
  'PL-FCV': 'forward-consistent-view',
  'PL-SI': 'snapshot-isolation',
  'PL-2.99': 'repeatable-read',
  'PL-3U': 'update-serializable',
  'PL-3': 'serializable',
  'PL-SS': 'strict-serializable',
  'conflict-serializable': 'serializable',
  'strong-serializable': 'strict-serializable',
  'strong-session-PL-1': 'strong-session-read-uncommitted',
  'strong-session-PL-2': 'strong-session-read-committed',
  'strong-PL-1': 'strong-read-uncommitted',
  'strong-PL-2': 'strong-read-committed',
  causal: 'causal-biswas-enea',
  linearizable: 'linearizable-keys',
  sequential: 'strong-session-serializable',
};
