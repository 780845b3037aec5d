// The image of the agent in pods. The base image has all that it needs: Node.js and the network tools.

import { CapabilityError } from '../../base/errors.ts';
import { describeBaseImage, ensureBaseImage } from './base-image.ts';
import { call, type Engine } from './engine.ts';

export const AGENT_IMAGE = 'ordeal-agent:latest';

/** Resolves to its size in bytes. Rejects with a `HarnessError` or a `CapabilityError`. */
export async function buildAgentImage(
  engine: Engine,
  progress: (text: string) => void,
): Promise<number> {
  const base = describeBaseImage(engine);
  if (base.missingPackages.length > 0) {
    const packages = base.missingPackages.join(' and ');
    throw new CapabilityError({
      message: `the agent's image is built from this machine's files, which lack ${packages}`,
      hint: `install ${packages}, or build the Dockerfile in docs/reference/attach-kubernetes.md`,
    });
  }
  const image = engine.docker.getImage(await ensureBaseImage(engine, base, progress));
  const [repo = '', tag = ''] = AGENT_IMAGE.split(':');
  await call(`tagging the image ${AGENT_IMAGE}`, image.tag({ repo, tag }));
  return (await call(`inspecting the image ${AGENT_IMAGE}`, image.inspect())).Size;
}
