// A change to the simulator, a client or Node.js can give a seed of a user's program another history.
// A test that needs a race or a lucky fault therefore searches a few seeds for it.

import { inspect } from 'node:util';

/** A situation that occurs in every second run is missed once in 32 changes of the histories. */
const SEEDS = 5;

/**
 * Returns the first run in which the situation occurred, or throws. Never search for a pass: a
 * correct program must pass with every seed.
 */
export async function findSeed<Run>(
  run: (seed: number) => PromiseLike<Run>,
  hasOccurred: (run: Run) => boolean,
  first = 1,
): Promise<Run> {
  for (let seed = first; ; seed++) {
    const finished = await run(seed);
    if (hasOccurred(finished)) return finished;
    if (seed === first + SEEDS - 1) {
      throw new Error(
        `no seed from ${first} to ${seed} satisfies ${hasOccurred}; the last run: ${inspect(finished)}`,
      );
    }
  }
}

/** Any other end than `valid` stops the search, so that the test sees a wrong one. */
export function didNotPass({ exitCode }: { readonly exitCode?: number | undefined }): boolean {
  return exitCode !== 0;
}
