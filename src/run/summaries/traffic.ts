// The numbers by which Maelstrom programs are graded: messages per operation and availability.
// Counterparts: maelstrom.net.checker and maelstrom.checker/availability-checker.

import type { RunResults, Traffic } from '../../results/run.ts';
import type { MessageCount, MessageCounts } from '../../runtime/abilities/messages.ts';

export function trafficResults(
  counts: MessageCounts,
  { invoked, ok }: RunResults['operations'],
): Pick<RunResults, 'messages' | 'availability'> {
  const { clients, servers } = counts;
  const trafficOf = ({ sent, received }: MessageCount): Traffic => ({
    sent,
    received,
    perOperation: invoked === 0 ? null : sent / invoked,
  });
  const all = { sent: clients.sent + servers.sent, received: clients.received + servers.received };
  return {
    messages: { all: trafficOf(all), clients: trafficOf(clients), servers: trafficOf(servers) },
    availability: invoked === 0 ? null : ok / invoked,
  };
}
