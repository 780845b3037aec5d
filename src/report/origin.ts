// Where the failure of a simulated run comes from, in sentences: for terminals and for browsers.

import { formatMoment } from '../base/duration.ts';
import { unreachable } from '../base/errors.ts';
import type { Proportion } from '../base/proportion.ts';
import { sentenceList } from '../base/text.ts';
import type { Cause, Origin } from '../run/origin.ts';
import type { FaultRecord } from '../run/types.ts';
import { faultText } from './faults.ts';

/** To be said once wherever futures are counted. */
export const FUTURES_EXPLAINED =
  'a future: the run as it was up to that moment, then other draws of the network, the disks, the nodes and the clients, and no further faults';

/** One for each cause, or one that says why there is none. */
export function originSentences(
  { curve, causes }: Origin,
  faults: readonly FaultRecord[],
): readonly string[] {
  if (causes.length > 0) return causes.map((cause) => causeSentence(cause, faults));
  const start = curve[0] ?? { hits: 0, of: 0 };
  const fromStart = `${shareText(start)} futures of the start of the run fail without any`;
  return start.hits * 2 >= start.of
    ? [`it takes no fault: ${fromStart}`]
    : [`no single fault or message stands out; ${fromStart}`];
}

function causeSentence(cause: Cause, faults: readonly FaultRecord[]): string {
  const { what, time } = cause;
  const [withIt, without] = [shareText(cause.with), shareText(cause.without)];
  switch (what.kind) {
    case 'fault': {
      const fault = faults.find(({ id }) => id === what.id);
      const text = fault === undefined ? '' : ` (${faultText(fault.kind, fault.resolved)})`;
      const began = formatMoment(fault?.injectedAt ?? time);
      const since = began === formatMoment(time) ? '' : ` of ${formatMoment(time)}`;
      return `without fault ${what.id}${text} at ${began}, ${without} futures${since} fail; with it, ${withIt}`;
    }
    case 'message': {
      const otherwise = what.unless === 'lost' ? 'been lost' : 'arrived, once and in time';
      return `had ${what.type} from ${what.src} to ${what.dest}, sent at ${formatMoment(time)}, ${otherwise}, ${without} futures would fail; as it was, ${withIt} do`;
    }
    case 'chance': {
      const who = sentenceList(['the network', 'the disks', 'the nodes', 'the clients']);
      return `no single fault or message, but what ${who} did from ${formatMoment(what.since)} to ${formatMoment(time)}: before, ${without} futures fail; after it, ${withIt}`;
    }
    case 'undecided':
      return `something from ${formatMoment(what.since)} to ${formatMoment(time)}; finding out what takes too many futures: before, ${without} fail; after it, ${withIt}`;
    default:
      return unreachable(what);
  }
}

function shareText({ hits, of }: Proportion): string {
  if (hits === 0) return `none of ${of}`;
  return hits === of ? `all ${of}` : `${hits} of ${of}`;
}
