// Carries the messages between simulated nodes and Maelstrom's services, which no fault reaches.

import type { Message } from '../../../node/types.ts';
import type { SpeakerProtocol, WrittenMessage } from '../../stdio/speaker-protocol.ts';
import { Arrival } from '../arrival.ts';
import { meanLatencyNs } from '../latency.ts';
import { durationNs, scheduleForHarness } from '../scheduler.ts';
import type { SimNode } from '../sim-node.ts';
import { reportMessage, type World } from '../world.ts';

export interface ServiceRoute {
  readonly world: World;
  readonly protocol: SpeakerProtocol;
  readonly sender: SimNode;
  /** For the reply to a client's request that the node passed on. */
  toClient(reply: WrittenMessage): void;
}

/** Returns false if the destination is not a service. */
export function sendToService(request: WrittenMessage, route: ServiceRoute): boolean {
  const { world, protocol, sender } = route;
  const answer = protocol.services.get(request.dest);
  if (answer === undefined) return false;
  // Without some latency, a node that polls a service would stop virtual time.
  const latencyNs = (message: Message): number =>
    meanLatencyNs(world.profile.network.latency) + durationNs(protocol.latencyMs(message));
  const requestId = world.messages++;
  reportMessage(world, 'sent', requestId, request);
  scheduleForHarness(world.scheduler, latencyNs(request), () => {
    reportMessage(world, 'received', requestId, request);
    const { line } = answer(request.line);
    const reply = { ...(JSON.parse(line) as Message), line };
    if (request.src !== sender.id) {
      route.toClient(reply);
      return;
    }
    const id = world.messages++;
    reportMessage(world, 'sent', id, reply);
    world.scheduler.after(latencyNs(reply), new Arrival(world, id, reply, sender, null, null));
  });
  return true;
}
