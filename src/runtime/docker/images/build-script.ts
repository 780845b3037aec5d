// Runs a shell script in a throwaway container, as a step of building an image. Unlike
// `docker build`, this needs no builder in the engine.

import type Docker from 'dockerode';
import { runToExit } from '../containers/run-to-exit.ts';
import { withThrowaway } from '../containers/throwaway.ts';
import type { Engine } from '../engine/engine.ts';
import { IMAGE_DEADLINE_MS } from '../engine/engine-progress.ts';

export interface BuildScript {
  /** Names the step in errors of the engine. */
  readonly what: string;
  readonly image: string;
  readonly script: string;
  readonly args?: readonly string[];
  /** Makes the error for a script that failed, from the end of its stderr. */
  readonly failure: (stderr: string) => Error;
}

/** Runs the script as root, and passes the stopped container to `use`. */
export function afterBuildScript<T>(
  engine: Engine,
  { what, image, script, args = [], failure }: BuildScript,
  use: (container: Docker.Container) => Promise<T>,
): Promise<T> {
  const options = { Image: image, User: '0', Cmd: ['sh', '-c', script, 'sh', ...args] };
  return withThrowaway(engine, what, options, async (container) => {
    const { code, stderr } = await runToExit(container, what, IMAGE_DEADLINE_MS);
    if (code !== 0) throw failure(stderr.trim() || `exit code ${code}`);
    return await use(container);
  });
}
