// The line to a sandbox's agent: the attached stdin and stdout of its container.

import type Docker from 'dockerode';
import { messageOf } from '../../../base/errors.ts';
import { type Agent, talkTo } from '../../sandbox/agent.ts';
import type { AgentEars, AgentLine } from '../../sandbox/channel.ts';
import { attach } from '../engine/attach.ts';
import { createDemultiplexer } from '../engine/demultiplex.ts';

/**
 * Attaches to a sandbox that has been created but not started. `where` is for messages: `the
 * sandbox of n1`.
 */
export async function attachAgent(container: Docker.Container, where: string): Promise<Agent> {
  return talkTo(await attachLine(container), where);
}

export async function attachLine(container: Docker.Container): Promise<AgentLine> {
  const stream = await attach(container, { stdin: true });
  const decoder = new TextDecoder();
  return {
    write: (text: string) => void stream.write(text),
    close: () => void stream.destroy(),
    listen({ output, complaint, lost }: AgentEars): void {
      stream.on(
        'data',
        createDemultiplexer((kind, content) => {
          if (kind === 'stdout') output(decoder.decode(content, { stream: true }));
          else complaint(content.toString());
        }),
      );
      stream.on('error', (error) => lost(messageOf(error)));
      stream.on('close', () => lost('the connection was closed'));
      stream.on('end', () => lost('the agent exited'));
    },
  };
}
