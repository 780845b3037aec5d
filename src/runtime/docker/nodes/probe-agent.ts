// Probes the fault tools through an agent. The result is cached in the image, so a probe that did
// not finish must not be mistaken for a missing tool.

import type { Agent } from '../../sandbox/agent.ts';
import { type Facilities, probeCompletely } from '../../sandbox/facilities.ts';
import { FAKETIME_PATH } from '../images/host-files.ts';

/** Rejects with a `HarnessError` if the agent is lost, or a tool is killed or times out. */
export async function probeAgent(agent: Agent): Promise<Facilities> {
  const interruptions: string[] = [];
  agent.onLost((reason) => interruptions.push(reason));
  const run: Agent['run'] = (argv, stdin) => agent.run(argv, stdin);
  return await probeCompletely(run, FAKETIME_PATH, interruptions);
}
