// Probes the fault tools through an agent. The result is cached in the image, so a probe that did
// not finish must not be mistaken for a missing tool.

import { HarnessError, messageOf } from '../../base/errors.ts';
import type { Agent } from '../sandbox/agent.ts';
import { type Facilities, probeFacilities } from '../sandbox/facilities.ts';
import { KILLED } from '../sandbox/run-tool.ts';
import { FAKETIME_PATH } from './host-files.ts';

/** Rejects with a `HarnessError` if the agent is lost, or a tool is killed or times out. */
export async function probeAgent(agent: Agent): Promise<Facilities> {
  const interruptions: string[] = [];
  agent.onLost((reason) => interruptions.push(reason));
  const run: Agent['run'] = (argv, stdin) =>
    agent.run(argv, stdin).catch((error: unknown) => {
      const message = messageOf(error);
      if (message.includes(KILLED) || message.includes('took longer than')) {
        interruptions.push(message);
      }
      throw error;
    });
  const facilities = await probeFacilities(run, FAKETIME_PATH);
  if (interruptions.length === 0) return facilities;
  throw new HarnessError({
    message: `checking which faults this engine allows did not finish: ${interruptions[0]}`,
    hint: 'try again; if it keeps failing, check the load and the log of the engine',
  });
}
