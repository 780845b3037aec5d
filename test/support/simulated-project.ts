// Simulates the service `app` of a Compose project until it exits.

import { join } from 'node:path';
import { openProject } from '../../src/config/compose/open-project.ts';
import type { OpenImage } from '../../src/runtime/deployment/image-files.ts';
import type { ServerProcess } from '../../src/runtime/implementation.ts';
import type { RecordCall } from '../../src/runtime/observation/program-calls.ts';
import { prepareAhead } from '../../src/runtime/sim/os/drivers.ts';
import { simulateServers } from './simulated-servers.ts';

export const BUILT_APP = 'services: { app: { build: . } }';

export async function simulateProject(
  folder: string,
  openImage: OpenImage = async () => ({ obstacle: 'Docker is not available' }),
  onCall?: RecordCall,
): Promise<{
  readonly process: ServerProcess;
  readonly lines: readonly string[];
  readonly notes: string;
}> {
  const { services } = openProject(join(folder, 'compose.yaml'));
  const process = services.get('app')?.process as ServerProcess;
  const processes = [process];
  const notes: string[] = [];
  await prepareAhead(processes, openImage, (text) => notes.push(text));
  const { lines } = await simulateServers({ app: '' }, undefined, {
    implementation: { kind: 'server', node: () => ({ processes, ports: {} }) },
    options: { openImage, onCall },
  });
  return { process, lines: lines('app'), notes: notes.join('\n') };
}
