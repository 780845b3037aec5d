// The result of a trial clock fault, for `ordeal doctor`.

import { serverClock, triedClock } from '../deployment/server-capabilities.ts';
import type { DoctorCheck } from '../host/doctor-check.ts';

export async function checkClock(
  name: string,
  architecture: string,
  trial: Parameters<typeof triedClock>[1],
): Promise<DoctorCheck> {
  const clock = await triedClock(serverClock({}, architecture), trial);
  if (clock.available) return { name, state: 'ok', text: clock.mechanism };
  return { name, state: 'limited', text: clock.reason, remedy: clock.remedy };
}
