// The image of the agent in pods. It is the base image, which has Node.js and the network tools.

import { AGENT_IMAGE } from '../../../base/agent-image.ts';
import { CapabilityError } from '../../../base/errors.ts';
import { withThrowaway } from '../containers/throwaway.ts';
import { call, type Engine } from '../engine/engine.ts';
import { imageChanges } from '../engine/labels.ts';
import { packTar } from '../engine/tar.ts';
import { describeBaseImage, ensureBaseImage } from './base-image.ts';
import { commitImage } from './commit-image.ts';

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
  const what = `building the image ${AGENT_IMAGE}`;
  const settings = { Image: await ensureBaseImage(engine, base, progress), Cmd: ['node'] };
  const id = await withThrowaway(engine, what, settings, async (container) => {
    // Without network faults, the agent does not run as root.
    const archive = packTar([{ kind: 'directory', path: 'tmp', mode: 0o1777 }]);
    await call(what, container.putArchive(archive, { path: '/' }));
    return await call(what, commitImage(container, AGENT_IMAGE, imageChanges()));
  });
  return (await call(what, engine.docker.getImage(id).inspect())).Size;
}
