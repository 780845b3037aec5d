// Which runtime has which ability, for which kind of node. The runtimes' capabilities,
// `ordeal list nemeses` and the table in docs/reference/faults.md all come from this one.

import type { NodeKind } from '../implementation.ts';
import type { Ability, Capabilities, ExtraAbility, RuntimeName } from '../types.ts';

export type KindName = NodeKind['kind'];
type AnyAbility = Ability | ExtraAbility;
type Support = Readonly<Record<RuntimeName, readonly KindName[]>>;

const ALL: readonly KindName[] = ['server', 'program', 'speaker'];
/** A Maelstrom program has neither an image, nor a data directory, nor a clock hook. */
const HOSTED: readonly KindName[] = ['server', 'program'];
const SERVER: readonly KindName[] = ['server'];

/** The kinds of node that each runtime supports. Of attached servers, only pods have abilities. */
export const EVERYWHERE: Support = {
  docker: HOSTED,
  process: ALL,
  sim: ALL,
  attach: SERVER,
  kubernetes: SERVER,
};
const NOWHERE: Support = { docker: [], process: [], sim: [], attach: [], kubernetes: [] };
const STARTED: Support = { ...EVERYWHERE, attach: [], kubernetes: [] };
const SERVERS: Support = { ...NOWHERE, docker: SERVER, process: SERVER, sim: SERVER };
const SIMULATED: Support = { ...NOWHERE, sim: ALL };
const CLOCKS: Support = { ...STARTED, process: HOSTED };
const DISKS: Support = { ...SERVERS, sim: HOSTED };

const STORAGE = {
  'power-loss': { ...NOWHERE, docker: HOSTED, process: HOSTED, sim: HOSTED },
  'kill-at-sync': DISKS,
  'disk-faults': DISKS,
  'wipe-disks': { ...DISKS, kubernetes: SERVER },
  'file-faults': SERVERS,
  'restore-files': SERVERS,
} satisfies Partial<Record<AnyAbility, Support>>;

const SUPPORT: Readonly<Record<AnyAbility, Support>> = {
  kill: EVERYWHERE,
  pause: { ...STARTED, kubernetes: SERVER },
  stop: EVERYWHERE,
  'cut-links': EVERYWHERE,
  'lose-messages': EVERYWHERE,
  'delay-messages': EVERYWHERE,
  'duplicate-messages': EVERYWHERE,
  'reorder-messages': EVERYWHERE,
  'limit-bandwidth': EVERYWHERE,
  'clog-links': STARTED,
  'reset-connections': STARTED,
  'disturb-clients': STARTED,
  'hold-messages': SIMULATED,
  'watch-sends': SIMULATED,
  'break-exchanges': SERVERS,
  'decode-calls': SERVERS,
  'change-address': { ...SERVERS, process: [] },
  'skew-clock-offset': CLOCKS,
  'skew-clock-rate': CLOCKS,
  'limit-resources': { ...STARTED, sim: SERVER },
  'trace-functions': { ...SERVERS, sim: [] },
  'cut-outside': { ...NOWHERE, attach: SERVER, kubernetes: SERVER },
  'crash-in-place': { ...NOWHERE, kubernetes: SERVER },
  'replace-pods': { ...NOWHERE, kubernetes: SERVER },
  ...STORAGE,
};

export const ABILITIES = Object.keys(SUPPORT) as readonly AnyAbility[];

export function abilitiesOf(runtime: RuntimeName, kind: KindName): readonly AnyAbility[] {
  return ABILITIES.filter((one) => SUPPORT[one][runtime].includes(kind));
}

/** The runtimes that have all of these abilities, on a machine that lacks nothing. */
export function runtimesWith(needs: readonly AnyAbility[], kind: KindName): readonly RuntimeName[] {
  const rows = [EVERYWHERE, ...needs.map((need) => SUPPORT[need])];
  return (Object.keys(EVERYWHERE) as RuntimeName[]).filter((runtime) =>
    rows.every((row) => row[runtime].includes(kind)),
  );
}

/** Limits the capabilities that a runtime found on this machine to those that the table lists. */
export function offered(runtime: RuntimeName, kind: KindName, found: Capabilities): Capabilities {
  const listed: readonly string[] = abilitiesOf(runtime, kind);
  const kept = Object.entries(found).filter(
    ([name, one]) => !one.available || listed.includes(name),
  );
  return Object.fromEntries(kept) as Capabilities;
}
