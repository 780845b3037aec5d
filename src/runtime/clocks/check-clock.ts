// The result of a trial clock fault, for `ordeal doctor`.

import { messageOf } from '../../base/errors.ts';
import { serverClock, type triedClock } from '../deployment/server-capabilities.ts';
import type { DoctorCheck } from '../host/doctor-check.ts';

export async function checkClock(
  name: string,
  architecture: string,
  trial: Parameters<typeof triedClock>[1],
): Promise<DoctorCheck> {
  const clock = serverClock({}, architecture);
  if (!clock.available) return { name, state: 'limited', text: clock.reason, remedy: clock.remedy };
  try {
    const obstacle = await trial();
    if (obstacle === null) return { name, state: 'ok', text: clock.mechanism };
    return { name, state: 'limited', text: obstacle.reason, remedy: obstacle.remedy };
  } catch (error) {
    return { name, state: 'limited', text: messageOf(error), remedy: 'run ordeal doctor again' };
  }
}
