// Simulates one program in a process or thread of its own, and prints the outcome as JSON.

import { simulateServers } from '../../../support/simulated-servers.ts';

const { lines, cluster } = await simulateServers({ n1: process.argv.at(-1) as string });
console.log(JSON.stringify({ lines: lines('n1'), refusals: cluster.refusals?.list() }));
