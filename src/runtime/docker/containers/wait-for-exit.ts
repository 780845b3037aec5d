// Waits until a container has stopped. dockerode's `wait` never settles if its connection drops, as
// it does behind a proxy with an idle timeout.

import type { Readable } from 'node:stream';
import { finished } from 'node:stream/promises';
import type Docker from 'dockerode';
import { createRealClock, sleep } from '../../../base/clock.ts';

const PAUSE_MS = 100;

/** Rejects if the engine cannot be reached, or the container was removed. */
export async function waitForExit(
  container: Docker.Container,
): Promise<Docker.ContainerInspectInfo['State']> {
  for (;;) {
    // The state decides, however the request ended.
    await requestWait(container).catch(() => undefined);
    const { State: state } = await container.inspect();
    if (!state.Running) return state;
    await sleep(createRealClock(), PAUSE_MS);
  }
}

function requestWait(container: Docker.Container): Promise<void> {
  const request = {
    path: `/containers/${container.id}/wait?`,
    method: 'POST',
    options: { condition: 'not-running' },
    isStream: true,
    statusCodes: { 200: true },
  };
  return new Promise((resolve, reject) => {
    container.modem.dial(request, (error: Error | null, response: Readable) => {
      if (error === null) resolve(finished(response.resume()));
      else reject(error);
    });
  });
}
