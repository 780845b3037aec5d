// Where the failure of a simulated run comes from, in sentences: for terminals and for browsers.

import { formatMoment } from '../../base/duration.ts';
import { unreachable } from '../../base/errors.ts';
import type { Proportion } from '../../base/proportion.ts';
import { sentenceList } from '../../base/text.ts';
import type { FaultRecord } from '../../faults/fault-record.ts';
import type { Cause, Origin } from '../../run/findings/origin.ts';
import { faultText } from '../faults.ts';

/** To be said once wherever futures are counted. */
export const FUTURES_EXPLAINED =
  'A branch replays the run up to a given time, then continues with different random choices for the network, disks, nodes and clients, and with no further faults';

export const NO_BRANCHES =
  'One replay cannot rule out a mere change of timing; ordeal explain --thorough samples many branches';

/** One for each cause, and one that says so if no fault is among them. */
export function originSentences(
  { curve, causes }: Origin,
  faults: readonly FaultRecord[],
): readonly string[] {
  const sentences = causes.map((cause) => causeSentence(cause, faults, curve.length > 0));
  const start = curve[0] ?? { hits: 0, of: 0 };
  const fromStart = `${shareText(start)} branches from the start of the run fail without faults`;
  if (causes.some(({ what }) => what.kind !== 'message')) return sentences;
  if (start.hits * 2 >= start.of) return [...sentences, `no fault is needed: ${fromStart}`];
  if (causes.length === 0) return [`no single fault or message stands out; ${fromStart}`];
  return faults.length === 0 ? sentences : [...sentences, 'no single fault was found necessary'];
}

function causeSentence(cause: Cause, faults: readonly FaultRecord[], hasBranches: boolean): string {
  const { what, time } = cause;
  const [withIt, without] = [shareText(cause.with), shareText(cause.without)];
  switch (what.kind) {
    case 'fault':
    case 'redundant-fault': {
      const fault = faults.find(({ id }) => id === what.id);
      const text = fault === undefined ? '' : ` (${faultText(fault.kind, fault.resolved)})`;
      const began = formatMoment(fault?.injectedAt ?? time);
      if (!hasBranches) {
        return `without fault ${what.id}${text} at ${began}, a replay does not show this violation`;
      }
      if (what.kind === 'redundant-fault') {
        return `no single fault was found necessary: ${without} branches fail before fault ${what.id}${text} at ${began} and ${withIt} after it, but the run shows the violation without ${what.id} too`;
      }
      const since = began === formatMoment(time) ? '' : ` from ${formatMoment(time)}`;
      const isIndirect = fault !== undefined && fault.healedAt < time;
      const caveat = isIndirect
        ? ' (it had healed by then, and may only have changed the timing)'
        : '';
      return `without fault ${what.id}${text} at ${began}, ${without} branches${since} fail; with it, ${withIt}${caveat}`;
    }
    case 'message': {
      const otherwise = what.unless === 'lost' ? 'been lost' : 'been delivered once and on time';
      if (what.arrival !== undefined) {
        const how = what.arrival.kind === 'late' ? 'late' : 'a second time';
        return `${what.type} from ${what.src} to ${what.dest} (sent at ${formatMoment(time)}) arrived ${how}, at ${formatMoment(what.arrival.time)}: if it had ${otherwise}, ${without} branches would fail; as recorded, ${withIt} fail`;
      }
      return `if ${what.type} from ${what.src} to ${what.dest} (sent at ${formatMoment(time)}) had ${otherwise}, ${without} branches would fail; as recorded, ${withIt} fail`;
    }
    case 'chance': {
      const who = sentenceList(['network', 'disks', 'nodes', 'clients']);
      return `no single fault or message, but the random behaviour of the ${who} from ${formatMoment(what.since)} to ${formatMoment(time)}: ${without} branches fail before this interval, ${withIt} after it`;
    }
    case 'undecided':
      return `an event between ${formatMoment(what.since)} and ${formatMoment(time)} (isolating it would take too many branches): ${without} branches fail before this interval, ${withIt} after it`;
    default:
      return unreachable(what);
  }
}

function shareText({ hits, of }: Proportion): string {
  if (hits === 0) return `none of ${of}`;
  return hits === of ? `all ${of}` : `${hits} of ${of}`;
}
