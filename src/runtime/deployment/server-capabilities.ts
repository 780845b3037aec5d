// What can be done to servers that are not Ordeal's, whatever carries them: told from what can be
// done to nodes in the same place, less what needs to know the program.

import { CapabilityError, InputError } from '../../base/errors.ts';
import type {
  Implementation,
  ServerImplementation,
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
  { place }: Pick<ServerImplementation, 'place'>,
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

/** Throws a `CapabilityError` where nodes can be nothing but processes of this machine. */
export function serverOf<Servers extends ServerImplementation>(
  implementation: Servers | SpeakerImplementation,
): Servers {
  if (implementation.kind === 'server') return implementation;
  throw new CapabilityError({
    message: 'nodes that communicate over stdin and stdout run only as local processes',
    hint: 'use --runtime process',
  });
}

/** `architecture` is that of the machine on which it runs, as Docker or Node.js call it. */
export function serverClock(
  { tellsTime, waitsOnWallClock }: Pick<ServerImplementation, 'tellsTime' | 'waitsOnWallClock'>,
  architecture: string,
): Capability {
  if (!['amd64', 'x64', 'arm64'].includes(architecture)) {
    const reason = `setting server clocks requires x86-64 or arm64, but this machine is ${architecture}`;
    return { available: false, reason, remedy: 'remove the clock nemesis' };
  }
  if (waitsOnWallClock) {
    const reason = "this server's timers use the kernel's wall clock, which Ordeal does not shift";
    return { available: false, reason, remedy: 'remove the clock nemesis' };
  }
  const mechanism = 'vDSO of each process';
  // Without a hook, a server that never reads the time would make a default run inconclusive.
  return { available: true, mechanism, ...(tellsTime !== true && { onRequestOnly: true }) };
}

/**
 * `clock`, unless the host refuses a trial clock fault. A trial that does not finish changes nothing:
 * the command may need no clock fault, and each real one has its own evidence.
 */
export async function triedClock(
  clock: Capability,
  trial: () => Promise<{ readonly reason: string; readonly remedy: string } | null>,
): Promise<Capability> {
  const obstacle = clock.available ? await trial().catch(() => null) : null;
  return obstacle === null ? clock : { available: false, ...obstacle };
}

export function serverCapabilities(
  clock: Capability,
  usual: Omit<Capabilities, ClockAbility>,
): Capabilities {
  // These need the relay and nothing else.
  const relay = usual['reset-connections'];
  return {
    ...usual,
    ...(relay === undefined ? {} : { 'break-exchanges': relay, 'decode-calls': relay }),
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

/** The names of a cluster's stubs. */
export function stubIds(kind: Implementation): readonly string[] {
  return kind.kind === 'server' ? (kind.stubs ?? []).map(({ id }) => id) : [];
}
