// The verdicts for attached pods that Kubernetes restarts, replaces early, or never replaces.

import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { isThere } from '../support/requirements.ts';
import { attachLab } from './support/attached-pods.ts';
import { describeWithBox } from './support/box.ts';

isThere('micromamba', 'Kubernetes');

describeWithBox('attached pods', { timeout: 600_000 }, () => {
  const { shell, read, write, install, run } = attachLab();

  /** Runs one scenario on fresh pods with these values of the chart. */
  async function runScenario(namespace, values, params, system = {}) {
    await install(namespace, values);
    onTestFinished(async () => void (await shell(`kubectl delete ns ${namespace} --wait=false`)));
    write('plan.json', [{ id: 's1', kind: 'scenario', at: 0, until: 150_000, params }]);
    const { exitCode, all } = await run(
      '--plan plan.json --time-limit 150s',
      { namespace },
      system,
    );
    const [, directory] = /^Files +(\S+)/m.exec(all) ?? expect.unreachable(all);
    return { exitCode, all, results: JSON.parse(read(join(directory, 'results.json'))) };
  }

  it('are valid after a restart by a liveness probe, which is listed', async () => {
    const { exitCode, all } = await runScenario('probe', 'restartWithoutQuorum=true', {
      failoverMs: 2_000,
      steps: [
        { inject: 'isolate', on: 'leader' },
        { await: 'failover' },
        { await: 'time', failovers: 8 },
      ],
    });
    expect(await shell('kubectl -n probe get events')).toContain('failed liveness probe');
    expect(exitCode, all).toBe(0);
    expect(all).toMatch(/n\d.*restarted/);
    expect(all).not.toContain('not restarted');
  });

  it('do not perform a scenario in which a killed pod returns before its heal', async () => {
    const { exitCode, all, results } = await runScenario('returns', undefined, {
      failoverMs: 2_000,
      steps: [
        ...['leader', 'minority', 'others'].map((on) => ({ inject: 'kill', on })),
        { heal: 'minority' },
        { heal: 'others' },
        { await: 'failover' },
        { await: 'time', failovers: 3 },
      ],
    });
    // Ordeal holds pods only in its own namespaces.
    expect(results.scenarios, all).toHaveLength(1);
    expect(all).not.toContain('1 scenario performed');
    expect([0, 2], all).toContain(exitCode);
  });

  it('are invalid if an ordered start never ends, with the name of the pod', async () => {
    const { exitCode, all, results } = await runScenario(
      'ordered',
      'orderedStart=true',
      { steps: [{ await: 'writes' }, { inject: 'kill', on: 'all' }] },
      { startWithin: '20s', recoverWithin: '15s' },
    );
    expect(exitCode, all).toBe(1);
    expect(JSON.stringify(results)).toMatch(/etcd-0[^"]* not ready/);
    expect(all).toMatch(/recover/);
  });
});
