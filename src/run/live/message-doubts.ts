// Reasons for `unknown`, and warnings, from the messages that the runtime carried.

import type { Workload } from '../../../workloads/workload.ts';
import type { Cluster } from '../../runtime/types.ts';
import type { Doubt } from '../types.ts';

const NOTHING_CUT: Doubt = {
  code: 'no-message-cut',
  text: 'links were cut, and no message was on any: nodes that say nothing to each other cannot be parted',
};

/** Protocol violations, and partitions that stopped no message. */
export function doubtMessages({ messages, links }: Cluster, workload: Workload): readonly Doubt[] {
  const doubts = (messages?.misspoken?.() ?? [])
    .filter(({ isHarmless }) => !isHarmless)
    .map(({ text }): Doubt => ({ code: 'node-misspoke', text }));
  if (links?.messagesCut?.() === 0 && !workload.servedAlone) doubts.push(NOTHING_CUT);
  return doubts;
}

/** Protocol violations that do not affect the verdict. */
export function warnOfMessages({ messages }: Cluster): readonly string[] {
  const harmless = (messages?.misspoken?.() ?? []).filter(({ isHarmless }) => isHarmless);
  return harmless.map(({ text }) => text);
}
