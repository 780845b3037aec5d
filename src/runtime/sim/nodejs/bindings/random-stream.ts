// Random streams inside a worker, with the generator sfc32. A stream absorbs the entropy of the
// current turn, so it follows a branch of the run. Reseeding from those 32 bits instead would repeat
// UUIDs within a long run.

import type { Boot } from '../protocol.ts';

const MIXING_ROUNDS = 12;

export function createRandomStream(
  seed: Boot['seed'],
  purpose: string,
  turn: { readonly entropy: number },
): () => number {
  let [a, b, c] = seed;
  let counter = 1;
  let absorbed = -1;
  const next = (): number => {
    const result = (a + b + counter) | 0;
    counter = (counter + 1) | 0;
    a = b ^ (b >>> 9);
    b = (c + (c << 3)) | 0;
    c = (((c << 21) | (c >>> 11)) + result) | 0;
    return result >>> 0;
  };
  const absorb = (value: number): void => {
    a ^= value;
    for (let round = 0; round < MIXING_ROUNDS; round++) next();
  };
  for (const character of purpose) absorb(character.charCodeAt(0));
  return () => {
    if (absorbed !== turn.entropy) {
      absorbed = turn.entropy;
      absorb(absorbed);
    }
    return next();
  };
}
