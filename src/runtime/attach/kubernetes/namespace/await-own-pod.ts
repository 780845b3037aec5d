// Waits for a pod that runs the image of Ordeal's agent.

import { createRealClock, sleep } from '../../../../base/clock.ts';
import { InputError } from '../../../../base/errors.ts';
import { IMAGE_HINT, START_FAILURE } from '../agent-container.ts';
import { eventLines } from '../pod-events.ts';
import { isLive, isReady, type Pod, unreadyText } from '../pods.ts';
import type { OwnNamespace } from './own-namespace.ts';

const POLL_MS = 400;

export interface OwnPodParts {
  readonly namespace: OwnNamespace;
  readonly image: string;
  readonly limitMs: number;
  readonly signal: AbortSignal;
}

export async function awaitOwnPod(
  name: string,
  { namespace: { kubectl }, image, limitMs, signal }: OwnPodParts,
): Promise<Pod> {
  const clock = createRealClock();
  const deadline = clock.now() + limitMs * 1e6;
  for (;;) {
    const pod = await kubectl.json<Pod>(['get', 'pod', name, '--ignore-not-found']);
    if (pod !== null && isReady(pod)) return pod;
    signal.throwIfAborted();
    const reason = pod?.status.containerStatuses?.[0]?.state?.waiting?.reason ?? '';
    if (START_FAILURE.test(reason) || (pod && !isLive(pod)) || clock.now() >= deadline) {
      const cause = pod ? unreadyText(pod) : `pod ${name} was not created`;
      const events = await eventLines(kubectl, pod ? [pod] : []);
      const message = [`the agent image ${image} did not start: ${cause}`, ...events].join(' | ');
      throw new InputError({ message, hint: IMAGE_HINT });
    }
    await sleep(clock, POLL_MS, signal);
  }
}
