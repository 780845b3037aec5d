// The spec of `ordeal maelstrom test`: Maelstrom's defaults, for Maelstrom programs only.

import { expect, it } from 'vitest';
import { readOptions } from '../../../src/cli/command.ts';
import { maelstromOptions } from '../../../src/cli/options/maelstrom.ts';
import { requestOfTest } from '../../../src/cli/run/maelstrom-request.ts';
import { registryFor } from '../../../src/registry/open.ts';
import { chooseParts } from '../../../src/spec/choose-parts.ts';
import { makeSpec } from '../../../src/spec/make-spec.ts';

const registry = await registryFor(['maelstrom'], null);
const surroundings = { runtime: 'process', capabilities: null, seed: 1 };
const specOf = (request) => makeSpec(chooseParts(request, registry), surroundings).spec;

it.each([
  [{ workload: 'kafka' }, { recoveryMs: 10_000, keys: 10, operationsPerKeyMax: 16 }],
  [{ workload: 'broadcast', recoveryTime: '0.5' }, { recoveryMs: 500 }],
  [
    { workload: 'lin-kv', concurrency: '4n' },
    { keys: 2, operationsPerKeyMax: 200 },
  ],
])('%j gives %j', (flags, expected) => {
  const options = readOptions(maelstromOptions, { bin: './node', ...flags });
  expect(specOf(requestOfTest(options, []))).toMatchObject({ likeMaelstrom: true, ...expected });
});

it('is not the default of ordeal run', () => {
  const spec = specOf({ system: 'maelstrom', binary: './node' });
  expect([spec.likeMaelstrom, spec.recoveryMs]).toEqual([undefined, undefined]);
});

it('is refused for a bundled system', () => {
  expect(() => specOf({ system: 'raft-kv', likeMaelstrom: true })).toThrow(
    '--like-maelstrom: the nodes of raft-kv are not Maelstrom programs',
  );
});
