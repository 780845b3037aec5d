// `ordeal submit kubernetes` finds bugs on a real one-node cluster in a box.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { execa } from 'execa';
import { chromium } from 'playwright-core';
import { expect, it } from 'vitest';
import { chromiumPath } from '../support/chromium.ts';
import { isThere } from '../support/requirements.ts';
import { TOKEN } from '../support/submitted-project.ts';
import { describeWithBox } from './support/box.ts';
import { campaignCluster, PATIENT } from './support/submissions.ts';

const CUSTOM = `name: custom
matrix: { systems: notes, runtimes: sim, seeds: 1, sweep: 1m, points: files }
include:
  - { systems: notes, nemeses: kill, runtimes: sim, seeds: 1, timeLimit: 10s, rate: 10 }
  - { systems: notes, nemeses: kill, runtimes: sim, seeds: 1, timeLimit: 10s, rate: 10, hunt: 5s }`;

for (const program of ['micromamba', chromiumPath]) isThere(program, 'Kubernetes');

async function expectInvalidReport(directory) {
  const browser = await chromium.launch({
    executablePath: chromiumPath,
  });
  try {
    const page = await browser.newPage();
    await page.goto(pathToFileURL(join(directory, 'report.html')).href);
    await expect.poll(() => page.innerText('body'), PATIENT).toMatch(/invalid/i);
  } finally {
    await browser.close();
  }
}

describeWithBox('a real Kubernetes', { timeout: 600_000 }, () => {
  const { box, current, kubectl, leftovers, ordeal, submit } = campaignCluster();

  it('finds a planted bug in four shards, although a pod is deleted half way', async () => {
    const running = submit('planted.yaml --shards 4 --together 2 --json');
    // The last shard starts after two have finished, and prints its progress after five seconds.
    const lastShard = '-l batch.kubernetes.io/job-completion-index=3';
    await expect.poll(() => kubectl(`logs ${lastShard}`), PATIENT).toContain('cells');
    const victim = await kubectl(`get pods ${lastShard} -o name`);
    await kubectl(`delete ${victim} --wait=false`);
    const { exitCode, stdout, stderr } = await running;
    expect(exitCode, stderr).toBe(1);
    expect(stderr.split('\n')[0]).toBe(`target context lab, namespace ${current.namespace}`);
    expect(stderr).toContain(victim.replace('/', ' '));
    expect(stderr).not.toContain('did not fit');
    const { counts, groups } = JSON.parse(stdout);
    expect(counts).toMatchObject({ invalid: 1, 'not-run': 0, harness: 0 });
    expect(await leftovers()).toBe('');

    const run = join('runs', groups[0].directory);
    await expectInvalidReport(join(box.folder, run));
    expect((await ordeal(`replay ${run}`)).exitCode).toBe(1);
  });

  it("runs a user's sweep, run and hunt in three shards, and refuses an outdated image", async () => {
    const { project } = current;
    writeFileSync(join(project, 'custom.yaml'), CUSTOM);
    const line = 'custom.yaml --image ordeal:project --secret notes --requests cpu=100m --shards';
    const noSecret = await submit(`${line} 1`, project);
    expect(noSecret.stderr).toContain('secret "notes" not found');
    expect(noSecret.exitCode).toBe(254);

    await kubectl(`create secret generic notes --from-literal TOKEN=${TOKEN}`);
    const { exitCode, stdout, stderr } = await submit(`${line} 3 --json`, project);
    expect(exitCode, stdout + stderr).toBe(1);
    expect(stderr).toContain('finished (3 of 3)');
    const { counts, cells } = JSON.parse(stdout);
    expect(counts, stdout).toMatchObject({ invalid: 3 });
    for (const { directory } of cells) await expectInvalidReport(join(project, 'runs', directory));
    expect((await execa('grep', ['-r', TOKEN, project], { reject: false })).exitCode).toBe(1);

    writeFileSync(join(project, 'ordeal.yaml'), '\n# edited', { flag: 'a' });
    const outdated = await submit(`${line} 1`, project);
    expect(outdated.stderr).toContain('differ from the local project: ordeal.yaml');
    expect(outdated.exitCode).toBe(254);
    await expect.poll(leftovers, PATIENT).toBe('');
  });
});
