// A run on a machine that cannot inject one of the default faults.

import { expect, it } from 'vitest';
import { endOfResults } from '../../src/campaign/run-end.ts';
import { usualSpec } from '../../src/run/defaults.ts';
import { runTest } from '../../src/run/run.ts';
import { createRunDirectory } from '../../src/run/stored/stored-run.ts';
import { createSimRuntime } from '../../src/runtime/sim/sim-runtime.ts';
import { raftKv } from '../../systems/raft-kv/index.ts';
import { partsOf } from '../support/bundled.ts';
import { runCommand } from '../support/command-line.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';

const REASON = 'leaving out the default nemesis clock: not here';

it.each([null, 'swarm'])(
  'names the limit in a run with profile %s, its cell and its check',
  async (profile) => {
    const nemesis = ['partition', 'kill', 'pause'];
    const spec = { ...usualSpec(raftKv, 'sim', 1), nemesis, profile, nodes: 3, rate: 10 };
    const sim = createSimRuntime();
    const capabilities = async (kind) => ({
      ...(await sim.capabilities(kind)),
      'skew-clock-rate': { available: false, reason: 'not here', remedy: '' },
    });
    const directory = createRunDirectory(
      temporaryFolder('unavailable'),
      spec.system,
      '2026-01-01T00:00:00.000Z',
      1,
    );
    const { results } = await runTest(spec, {
      ...partsOf(spec),
      runtime: { ...sim, capabilities },
      directory,
      observer: {},
      signal: new AbortController().signal,
      version: '0.0.0',
    });
    expect(endOfResults(results).warnings).toContainEqual({
      code: 'nemesis-unavailable',
      subject: 'clock',
      text: REASON,
    });
    const { text } = await runCommand(['check', directory]);
    expect(text.replace(/\s+/g, ' ')).toMatch(
      new RegExp(`valid no violation .*not tested: .*clock faults.*${REASON}`),
    );
  },
);
