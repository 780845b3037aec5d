// examples/shop in containers: business rules from ordeal.yaml, from the start to the verdict.

import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { beforeAll, expect, it } from 'vitest';
import { startOrdeal } from '../cli/support/ordeal.ts';
import { root } from '../support/imports.ts';
import { commandsOf } from '../support/page-commands.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { describeWithEngine, engine } from './support/engine.ts';
import { copyShop } from './support/shop.ts';

/** Orders that are acknowledged while the mailer is down are never confirmed, without an outbox. */
const PLAN = JSON.stringify([
  {
    id: 'f1',
    kind: 'kill',
    at: 1_000,
    until: 4_000,
    targets: { select: 'nodes', nodes: ['mailer'] },
  },
]);

/** The second replica keeps its version until after the first has migrated the schema. */
const UPGRADE = JSON.stringify([{ id: 'f1', kind: 'upgrade', at: 200, until: 12_000, params: {} }]);

const MORE_CHECKS = `      by-command:
        noRows: always
        service: app
        command: [node, -e, "process.exitCode = 0"]
      wrong-file:
        noRows: always
        within: 1s
        service: db
        command: cat /data/idz | sort
`;

/** test/installed/shop.test.ts runs the tutorial's sweep. */
const isSweep = ({ words }) => words[0] === 'sweep';

describeWithEngine('the shop', () => {
  let folder = '';
  let config = '';
  const run = (bug, text, plan = PLAN, timeLimit = '5s') => {
    writeFileSync(join(folder, 'ordeal.yaml'), text);
    const words = [
      'run',
      '--time-limit',
      timeLimit,
      '--rate',
      '30',
      '--op-timeout',
      '10s',
      '--plan',
      plan,
      '--json',
    ];
    return startOrdeal(words, { DOCKER_HOST: engine().address, SHOP_BUG: bug }, folder);
  };

  beforeAll(async () => {
    folder = temporaryFolder('shop');
    await copyShop(engine(), folder);
    config = readFileSync(join(folder, 'ordeal.yaml'), 'utf8');
  });

  it('loses messages without its outbox, and keeps its other rules', async () => {
    const text = config.replace('atLeastOnce: order', '$&\n        within: 2s') + MORE_CHECKS;
    const { exitCode, stdout, stderr } = await run('lost-message', text);
    expect(exitCode, stdout + stderr).toBe(1);
    const { results, directory } = JSON.parse(stdout);
    expect(results.checkers).toMatchObject({
      'charged-once': { verdict: 'valid' },
      'refusals-are-free': { verdict: 'valid' },
      'stock-adds-up': { verdict: 'valid' },
      'by-command': { verdict: 'valid' },
      'wrong-file': { verdict: 'unknown', reason: expect.stringMatching(/stderr: .*idz/) },
      'confirmed-by-mail': { verdict: 'invalid' },
    });
    const [{ summary }] = results.checkers['confirmed-by-mail'].anomalies;
    expect(summary).toMatch(/requests to POST \/orders had no effect.*: [0-9a-f-]{36}/);
    const stored = readdirSync(resolve(folder, directory), { recursive: true, withFileTypes: true })
      .filter((entry) => entry.isFile())
      .map((entry) => readFileSync(join(entry.parentPath, entry.name), 'utf8'));
    expect(stored.filter((content) => content.includes('shop:example@'))).toEqual([]);
  });

  it('behaves as its tutorial says, with the added rule and login', async () => {
    const page = 'docs/your-application.md';
    const text = readFileSync(join(root, page), 'utf8');
    const [rule] = /^ {6}never-oversold:[^`]*/m.exec(text);
    const [session] = /^ {4}session:[^`]*/m.exec(text);
    const outputs = [];
    for (const { words, env, exitCode } of commandsOf(page).filter((each) => !isSweep(each))) {
      writeFileSync(
        join(folder, 'ordeal.yaml'),
        config + rule + (env.SHOP_PASSWORD ? session : ''),
      );
      const finished = await startOrdeal(words, { DOCKER_HOST: engine().address, ...env }, folder);
      expect(finished.exitCode, finished.stdout + finished.stderr).toBe(exitCode);
      outputs.push(finished.stderr + finished.stdout);
    }
    expect(outputs).toEqual([
      expect.stringMatching(/SHOP_BUG comes from the shell.*more than once.*check: charged-once/s),
      expect.stringMatching(/never-oversold\s+valid/),
      expect.stringMatching(/charged-once\s+valid/),
    ]);
    expect(outputs[2]).not.toContain('open-sesame');
  });

  it('charges twice during an upgrade with the bad migration', async () => {
    const text = config.replace('exactlyOnce: order', '$&\n        within: 1s');
    const { exitCode, stdout, stderr } = await run('bad-migration', text, UPGRADE, '12s');
    expect(exitCode, stdout + stderr).toBe(1);
    const { checkers } = JSON.parse(stdout).results;
    expect(checkers['charged-once'].anomalies[0].kind).toBe('duplicate-effect');
    expect(checkers['stock-adds-up'].verdict).toBe('valid');
  });

  it('keeps its rules during an upgrade with the safe migration', async () => {
    const { exitCode, stdout, stderr } = await run('none', config, UPGRADE, '12s');
    expect(exitCode, stdout + stderr).toBe(0);
    expect(JSON.parse(stdout).results.faults[0].evidence.summary).toContain('app-1 app-2: v1 → v2');
  });

  it('is inconclusive if the new image does not start', async () => {
    const text = config.replace(
      'environment: { SHOP_VERSION: 2 }',
      'image: "ordeal-stand-in/postgres:15"',
    );
    const { exitCode, stdout, stderr } = await run('none', text, UPGRADE, '12s');
    expect(exitCode, stdout + stderr).toBe(2);
    expect(JSON.parse(stdout).results.faults[0].evidence.summary).toContain('v2 did not start');
  });

  it('is not run with a query that is wrong', async () => {
    const { exitCode, stdout } = await run(
      'none',
      config.replace('SELECT order_id', 'SELEC order_id'),
    );
    expect(JSON.parse(stdout).error.message).toMatch(
      /ordeal.yaml:\d+:\d+: the observation of charged-once failed: syntax error/,
    );
    expect(exitCode).toBe(254);
  });
});
