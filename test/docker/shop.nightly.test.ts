// examples/shop in containers: business rules from ordeal.yaml, from the start to the verdict.

import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { expect, it } from 'vitest';
import { startOrdeal } from '../cli/support/ordeal.ts';
import { root } from '../support/imports.ts';
import { commandsOf } from '../support/page-commands.ts';
import { describeWithEngine, engine } from './support/engine.ts';
import { preparedShop } from './support/shop-runs.ts';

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
  const { shop, run } = preparedShop();

  it('loses messages without its outbox, and keeps its other rules', async () => {
    const text = shop.config.replace('atLeastOnce: order', '$&\n        within: 2s') + MORE_CHECKS;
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
    const stored = readdirSync(resolve(shop.folder, directory), {
      recursive: true,
      withFileTypes: true,
    })
      .filter((entry) => entry.isFile())
      .map((entry) => readFileSync(join(entry.parentPath, entry.name), 'utf8'));
    expect(stored.filter((content) => content.includes('shop:example@'))).toEqual([]);
  });

  it('behaves as its tutorial says, with the added rule and login', async () => {
    const page = 'docs/applications/your-application.md';
    const text = readFileSync(join(root, page), 'utf8');
    const [rule] = /^ {6}never-oversold:[^`]*/m.exec(text);
    const [session] = /^ {4}session:[^`]*/m.exec(text);
    const outputs = [];
    for (const { words, env, exitCode } of commandsOf(page).filter((each) => !isSweep(each))) {
      writeFileSync(
        join(shop.folder, 'ordeal.yaml'),
        shop.config + rule + (env.SHOP_PASSWORD ? session : ''),
      );
      const finished = await startOrdeal(
        words,
        { DOCKER_HOST: engine().address, ...env },
        shop.folder,
      );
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

  it('is not run with a query that is wrong', async () => {
    const { exitCode, stdout } = await run(
      'none',
      shop.config.replace('SELECT order_id', 'SELEC order_id'),
    );
    expect(JSON.parse(stdout).error.message).toMatch(
      /ordeal.yaml:\d+:\d+: the observation of charged-once failed: syntax error/,
    );
    expect(exitCode).toBe(254);
  });
});
