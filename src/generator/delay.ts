// Operations at a fixed interval. Counterpart: jepsen.generator/delay.

import { createRandom } from '../base/random.ts';
import type { Generator } from './generator.ts';
import { paced } from './paced.ts';

/** Spaces operations `intervalNs` nanoseconds apart, or further if no process is free. */
export function delay(intervalNs: number, generator: Generator): Generator {
  return paced(createRandom(0), () => intervalNs, generator);
}
