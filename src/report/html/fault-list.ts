// The faults that matter to an anomaly, as lists.

import { formatMoment } from '../../base/duration.ts';
import type { FaultRecord } from '../../faults/fault-record.ts';
import type { FaultGroup } from '../failure/rule-faults.ts';
import { abridged, faultText } from '../faults.ts';
import { type Markup, markup } from './markup.ts';

export function faultList(faults: readonly FaultRecord[]): Markup {
  return markup`<ul class="faults">${abridged(
    faults,
    (kept) => kept.map(faultItem),
    (text) => markup`<li>${text}</li>`,
  )}</ul>`;
}

export function faultGroup({ title, faults }: FaultGroup): Markup {
  return markup`<div class="hint">The ${title}:</div>${faultList(faults)}`;
}

function faultItem(fault: FaultRecord): Markup {
  return markup`<li><span class="swatch ${fault.kind}" aria-hidden="true"></span><b>${fault.id}</b> ${faultText(fault.kind, fault.resolved)} <span class="when">${formatMoment(fault.injectedAt)} to ${formatMoment(fault.healedAt)}</span></li>`;
}
