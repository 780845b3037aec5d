// A simulated program that is not deterministic keeps its violation.

import { appendFileSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { run } from '../../src/library/ordeal.ts';
import { nightlyTest } from '../support/tiers.ts';
import { ordeal } from './support/ordeal.ts';
import { project } from './support/simulated-set.ts';

describe('a program that reads a changing host file', () => {
  const difference = /not deterministic: event \d+ was .*777777.*, but in a replay it was /;

  it('keeps its violation, and is reported as nondeterministic', async () => {
    const { run, stored } = project();
    const { exitCode, stdout } = await run('fails-once');
    expect(exitCode).toBe(1);
    for (const text of [stdout, stored('results.json'), stored('report.html')]) {
      expect(text).toMatch(difference);
    }
  });

  nightlyTest('keeps a violation of a search that the stored run does not repeat', async () => {
    const { run, stored } = project();
    const { exitCode, stdout } = await run('fails-once', 'none', '--seeds', '1');
    expect(exitCode).toBe(1);
    expect(stdout).toMatch(difference);
    expect(JSON.parse(stored('results.json'))).toMatchObject({
      verdict: 'unknown',
      doubts: [
        {
          code: 'nondeterminism',
          text: expect.stringMatching(/the search found [\w-]+\/.*found no violation/),
        },
      ],
    });
  });

  nightlyTest('counts a violation that only the stored run of a search has', async () => {
    const { folder, config, run } = project();
    const later = readFileSync(config, 'utf8').replace("'0' : '777777'", "'777777' : '0'");
    writeFileSync(config, later);
    // The first run's server exits, so the search stores it as inconclusive.
    appendFileSync(
      join(folder, 'server.mjs'),
      'if (!phantoms.includes(777777)) setTimeout(() => process.exit(0), 1000);\n',
    );
    const { exitCode, stdout, stderr } = await run('fails-once', 'none', '--seeds', '1');
    expect(stdout, stderr).toMatch(/^invalid .*the search found no violation/s);
    expect(exitCode).toBe(1);
  });

  nightlyTest.each(['', ', hunt: 1ms'])('keeps it in a campaign%s', async (hunt) => {
    const { folder, flags } = project();
    const file = join(folder, 'campaign.yaml');
    const matrix = `systems: fails-once, runtimes: sim, nemeses: pause, seeds: 1, timeLimit: 1s, rate: 10${hunt}`;
    writeFileSync(file, `name: once\nmatrix: { ${matrix} }\n`);
    const { exitCode, stdout, stderr } = await ordeal(['campaign', file, '--json', ...flags]);
    expect(exitCode, stdout + stderr).toBe(1);
    expect(stdout).toMatch(difference);
  });

  nightlyTest('keeps it in the library too', async () => {
    const { config, out } = project();
    const settings = { config, out, seed: 1, seeds: 1, nemesis: [], timeLimitMs: 2_000, rate: 10 };
    const report = await run({ system: 'fails-once', runtime: 'sim', ...settings });
    expect(report.verdict).toBe('invalid');
    expect(JSON.stringify(report.results)).toMatch(difference);
  });
});
