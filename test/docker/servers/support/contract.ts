// The contract that every driver must meet on a real cluster, with the config that `init` writes.

import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, expect, it } from 'vitest';
import { serverNamed } from '../../../../src/registry/servers.ts';
import { startOrdeal } from '../../../cli/support/ordeal.ts';
import { temporaryFolder } from '../../../support/temporary-folder.ts';
import { describeWithEngine, engine } from '../../support/engine.ts';
import { createProject, loadDeployment, type Trial, type Variant } from './deployment.ts';
import { buildStandIn } from './stand-in.ts';

const LIMIT_MS = 600_000;
const FAILOVER = [{ inject: 'isolate', on: 'leader' }, { await: 'failover' }, { await: 'writes' }];

/** `parts` splits a slow contract among files: `failover`, `tls`, `mistakes`, and ids of advice. */
export async function describeContract(name: string, parts?: readonly string[]) {
  const {
    client,
    images,
    failover = {},
    shortens,
    unsafe = {},
    tls,
    mistakes = {},
  } = await loadDeployment(name);
  const has = (part: string) => parts?.includes(part) ?? true;

  async function ordeal(line: string, variant: Variant, code: number, plan: object[] = []) {
    const folder = projectFolder(name);
    expect((await createProject(name, folder, variant)).client.name).toBe(client);
    writeFileSync(join(folder, 'plan.json'), JSON.stringify(plan));
    const finished = await startOrdeal(
      line.trim().split(' '),
      { DOCKER_HOST: engine().address },
      folder,
    );
    const output = finished.stderr + finished.stdout;
    writeFileSync(join(folder, 'output.txt'), output);
    // The reasons for a verdict come late in the JSON.
    const doubts = /"doubts": \[.{0,2000}/s.exec(finished.stdout) ?? '';
    expect(finished.exitCode, `${folder}\n${doubts}\n${output.slice(0, 6_000)}`).toBe(code);
    return finished;
  }

  async function run(trial: Trial, variant: Variant, code: number) {
    const { steps = FAILOVER, params, flags = '' } = { ...failover, ...trial };
    const plan = [
      { id: 's1', kind: 'scenario', at: 0, until: 240_000, params: { steps, ...params } },
    ];
    const rate = flags.includes('--rate') ? '' : ' --rate 40';
    const line = `run --plan plan.json --time-limit 4m${rate} --json ${flags}`;
    return JSON.parse((await ordeal(line, variant, code, plan)).stdout);
  }

  /** Several cases often have the same safe side, which then runs once. */
  const controls = new Map<string, Promise<{ results }>>();
  async function expectValid({ steps, params, flags }: Trial, variant: Variant = {}) {
    const key = JSON.stringify({ steps, params, flags, variant });
    controls.set(key, controls.get(key) ?? run(JSON.parse(key), variant, 0));
    const { results } = await controls.get(key);
    expect(results.scenarios).toMatchObject([{ outcome: 'performed' }]);
    expect(results.scenarios[0].unmet).toBeUndefined();
    return results;
  }

  describeWithEngine(`the ${client} client on ${name}`, { timeout: LIMIT_MS }, () => {
    beforeAll(async () => {
      for (const image of images) await buildStandIn(engine(), image);
    }, LIMIT_MS);

    if (has('failover')) {
      it('passes a failover with safe settings', async () => {
        const { facts = [] } = await expectValid({});
        if (shortens === undefined) return;
        expect(facts.filter(({ kind }) => kind === 'timeouts-kept')).toEqual([]);
        expect(facts.map(({ name }) => name)).toContain(shortens);
      });
    }

    for (const [id, variant] of Object.entries(unsafe).filter(([id]) => has(id))) {
      it(`gives the advice ${id}`, async () => {
        const { results, gate } = await run(variant, variant, 1);
        const { text = `the advice ${id}` } = results.advice?.find((each) => each.id === id) ?? {};
        const given = gate.findings.flatMap(({ advice = [] }) => advice);
        expect(given.join('\n'), JSON.stringify(gate.findings)).toContain(text);
      });
      if (serverNamed(client).client.advice[id].isDocumented) continue;
      it(`passes after the advice ${id}`, async () => {
        const { advice = [], warnings } = await expectValid(variant, variant.safe);
        if (variant.needsOperator)
          expect(warnings.map(({ code }) => code)).toContain('operator-step');
        expect(advice.map((each) => each.id)).not.toContain(id);
      });
    }

    if (tls && has('tls')) {
      it('logs in over TLS', async () => {
        const variant = { ...tls, client: { tls: { ca: './certs/ca.crt' }, ...tls.client } };
        const { stdout } = await ordeal(
          'run --nemesis none --time-limit 3s --rate 20 --json',
          variant,
          0,
        );
        expect(JSON.parse(stdout).results.operations.ok).toBeGreaterThan(0);
      });
    }

    for (const [mistake, variant] of has('mistakes') ? Object.entries(mistakes) : []) {
      it(`names ${mistake}`, async () => {
        const { stderr } = await ordeal('run', variant, 254);
        expect(stderr.replace(/\s+/g, ' ')).toMatch(variant.says);
      });
    }
  });
}

/** `ORDEAL_TEST_PROJECTS` names a directory in which the projects and their runs are kept. */
function projectFolder(name: string): string {
  const kept = process.env['ORDEAL_TEST_PROJECTS'];
  const folder = join(kept ? join(kept, `${name}-${Date.now()}`) : temporaryFolder('server'), name);
  mkdirSync(folder, { recursive: true });
  return folder;
}
