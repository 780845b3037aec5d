// Reasons for `unknown`, and warnings, from the messages that the runtime carried.

import type { Workload } from '../../../workloads/workload.ts';
import type { Doubt, RunWarning } from '../../results/run.ts';
import type { Cluster } from '../../runtime/types.ts';
import type { ServiceUse } from './service-use.ts';

const NOTHING_CUT: Doubt = {
  code: 'no-message-cut',
  text: 'links were cut, but no message was sent over them: a partition cannot affect nodes that do not communicate',
};

export interface MessageContext {
  readonly cluster: Pick<Cluster, 'messages' | 'links'>;
  readonly workload: Pick<Workload, 'servedAlone'>;
  /** Null unless the run is to give Maelstrom's verdict on partitions. */
  readonly serviceUse: ServiceUse | null;
}

/** Protocol violations, and partitions that stopped no message. */
export function doubtMessages(context: MessageContext): readonly Doubt[] {
  const doubts = (context.cluster.messages?.misspoken?.() ?? [])
    .filter(({ isHarmless }) => !isHarmless)
    .map(({ text }): Doubt => ({ code: 'node-misspoke', text }));
  if (cutNothing(context) && context.serviceUse?.isExclusive !== true) doubts.push(NOTHING_CUT);
  return doubts;
}

/** Protocol violations that do not affect the verdict, and partitions that could not. */
export function warnOfMessages(context: MessageContext): readonly RunWarning[] {
  const { cluster, serviceUse } = context;
  const warnings = (cluster.messages?.misspoken?.() ?? [])
    .filter(({ isHarmless }) => isHarmless)
    .map(({ text }): RunWarning => ({ code: 'node-misspoke', text }));
  if (cutNothing(context) && serviceUse?.isExclusive === true) {
    const services = serviceUse.services.join(', ');
    warnings.push({
      code: 'no-message-cut',
      text: `the partition could not affect the nodes: they used ${services} and sent no messages to each other`,
    });
  }
  return warnings;
}

function cutNothing({ cluster, workload }: MessageContext): boolean {
  return cluster.links?.messagesCut?.() === 0 && !workload.servedAlone;
}
