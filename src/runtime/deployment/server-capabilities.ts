// What can be done to servers that are not Ordeal's, whatever carries them: told from what can be
// done to nodes in the same place, less what needs to know the program.

import { CapabilityError, InputError } from '../../base/errors.ts';
import type { NodeId } from '../../node/types.ts';
import type {
  Implementation,
  NodeKind,
  ServerImplementation,
  ServerNode,
  SpeakerImplementation,
} from '../implementation.ts';
import type { Capabilities, Capability } from '../types.ts';

export const CLOCK: Capability = {
  available: false,
  reason: 'setting the clock of an external program is not supported',
  remedy: 'remove the clock nemesis',
};

/** Does what may find a mistake in a description, and has the error say where that stands. */
export async function withPlace<T>(
  { place }: ServerImplementation,
  work: () => Promise<T> | T,
): Promise<T> {
  try {
    return await work();
  } catch (error) {
    if (!(error instanceof InputError) || place === undefined) throw error;
    const { message, hint } = error;
    const advice = hint === undefined ? {} : { hint };
    throw new InputError({ message: `${place}: ${message}`, ...advice, cause: error });
  }
}

type ClockAbility = 'skew-clock-offset' | 'skew-clock-rate';

/** A node as it might be, to see what it needs; nodes may be of several kinds. */
export function exampleOf(
  implementation: ServerImplementation,
  id: NodeId = 'n1',
  nodes: readonly NodeId[] = [id],
): ServerNode {
  return implementation.node({
    id,
    nodes,
    runtime: 'docker',
    life: 1,
    options: {},
    host: () => '127.0.0.1',
    data: (name) => `/${name}`,
  });
}

/** Throws a `CapabilityError` where nodes can be nothing but processes of this machine. */
export function serverOf(
  implementation: ServerImplementation | SpeakerImplementation,
): ServerImplementation {
  if (implementation.kind === 'server') return implementation;
  throw new CapabilityError({
    message: 'nodes that communicate over stdin and stdout run only as local processes',
    hint: 'use --runtime process',
  });
}

/** Whether such nodes can be nothing but processes of this machine. */
export function isLocalOnly(kind: NodeKind): boolean {
  if (kind.kind !== 'server') return kind.kind === 'speaker';
  return exampleOf(kind).processes.every(({ sources }) =>
    sources.every((source) => source.kind === 'command'),
  );
}

/** `architecture` is that of the machine on which it runs, as Docker or Node.js call it. */
export function serverClock({ tellsTime }: ServerImplementation, architecture: string): Capability {
  if (!['amd64', 'x64'].includes(architecture)) {
    const reason = `setting server clocks requires x86-64, but this machine is ${architecture}`;
    return { available: false, reason, remedy: 'remove the clock nemesis' };
  }
  if (tellsTime === true) return { available: true, mechanism: 'vDSO of each process' };
  return {
    available: false,
    reason: 'cannot verify that the clock of a node was set',
    remedy: 'add a "clock" hook to the system definition that returns the time of a node',
  };
}

export function serverCapabilities(
  clock: Capability,
  usual: Omit<Capabilities, ClockAbility>,
): Capabilities {
  // Both need the relay and nothing else.
  const relay = usual['reset-connections'];
  return {
    ...usual,
    ...(relay === undefined ? {} : { 'break-exchanges': relay }),
    'cut-links': wholeCuts(usual['cut-links']),
    'disturb-clients': { available: true, mechanism: 'forwarder of each client' },
    'skew-clock-offset': clock,
    'skew-clock-rate': clock,
  };
}

/**
 * What nodes say may go either way on a connection, so a cut one way takes everything from there,
 * and the other way starves for want of acknowledgements.
 */
function wholeCuts(cuts: Capability): Capability {
  if (!cuts.available) return cuts;
  return { ...cuts, mechanism: `${cuts.mechanism}, acknowledgements too` };
}

/** Volumes that several nodes write to, each with these nodes. */
export function sharedVolumes(
  implementation: Implementation,
  nodes: readonly NodeId[],
): ReadonlyMap<string, readonly NodeId[]> {
  const writers = new Map<string, NodeId[]>();
  if (implementation.kind !== 'server') return writers;
  for (const id of nodes) {
    const { processes } = exampleOf(implementation, id, nodes);
    const mounts = processes.flatMap(({ container }) => container?.mounts ?? []);
    const written = mounts.flatMap(({ volume, isReadOnly }) => (isReadOnly ? [] : (volume ?? [])));
    for (const volume of new Set(written)) {
      writers.set(volume, [...(writers.get(volume) ?? []), id]);
    }
  }
  return new Map([...writers].filter(([, sharing]) => sharing.length > 1));
}

/** The names of a cluster's stubs. */
export function stubIds(kind: NodeKind): readonly string[] {
  return kind.kind === 'server' ? (kind.stubs ?? []).map(({ id }) => id) : [];
}
