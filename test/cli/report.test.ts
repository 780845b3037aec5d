// The commands that look at stored runs: report, explain, open and serve.

import {
  appendFileSync,
  chmodSync,
  cpSync,
  existsSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { get } from 'node:http';
import { join } from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { slowDescribe } from '../support/tiers.ts';
import { ordeal, startOrdeal } from './support/ordeal.ts';

const folder = temporaryFolder('cli');
const out = ['--out', folder];
const page = join(folder, 'latest', 'report.html');

beforeAll(async () => {
  const words = ['run', 'raft-kv', '--runtime', 'sim', '--bug', 'stale-read', '--seed', '4'];
  const { exitCode, stdout } = await ordeal([...words, '--time-limit', '8s', ...out]);
  expect(exitCode).toBe(1);
  expect(stdout).toMatch(/^Report {2}.*report\.html$/m);
});

describe('ordeal run', () => {
  it('leaves a report in the folder of the run', () => {
    expect(readFileSync(page, 'utf8')).toMatch(
      /^<!doctype html>[\s\S]*raft-kv violated a guarantee/,
    );
  });
});

describe('ordeal report', () => {
  it('makes the same page again', async () => {
    const before = readFileSync(page, 'utf8');
    rmSync(page);
    const { exitCode, stdout } = await ordeal(['report', 'latest', ...out]);
    expect(exitCode).toBe(0);
    expect(stdout).toMatch(/report\.html\n$/);
    expect(readFileSync(page, 'utf8')).toBe(before);
  });

  it('is a mistake for a run that is not there', async () => {
    const { exitCode, stderr } = await ordeal(['report', 'nowhere', ...out]);
    expect(exitCode).toBe(254);
    expect(stderr).toContain('no stored run named "nowhere"');
  });
});

slowDescribe('a long run', () => {
  const long = temporaryFolder('long');

  beforeAll(() => {
    cpSync(join(folder, 'latest'), long, { recursive: true, dereference: true });
    const history = join(long, 'history.jsonl');
    const index = readFileSync(history, 'utf8').trim().split('\n').length;
    const late = { index, time: 3_600e9, type: 'info', process: 'nemesis', f: 'heal' };
    appendFileSync(history, `${JSON.stringify(late)}\n`);
  });

  it.each([
    [[], /only 0.000s to 3\d\.\d+s in detail/],
    [['--at', '10m'], /only 510.000s to 630.000s in detail/],
    [['--full'], /"isPartial":false/],
  ])('report %j selects the detailed part', async (flags, expected) => {
    expect((await ordeal(['report', long, ...flags])).exitCode).toBe(0);
    expect(readFileSync(join(long, 'report.html'), 'utf8')).toMatch(expected);
  });

  it.each([
    [['--at', 'noon'], 'is not a valid time'],
    [['--at', '1s', '--full'], 'cannot be combined'],
  ])('report %j is refused', async (flags, expected) => {
    expect(await ordeal(['report', long, ...flags])).toMatchObject({
      exitCode: 254,
      stderr: expect.stringContaining(expected),
    });
  });

  it('is explained without counterfactual runs', async () => {
    const { exitCode, stdout } = await ordeal(['explain', long, '--quick']);
    expect(exitCode).toBe(1);
    expect(stdout).toMatch(
      /stale-read: .*Around the witness.*Largest metric changes.*--quick skips/s,
    );
  });
});

slowDescribe('ordeal explain', () => {
  it('tells what broke, when, why and how to repeat it, and exits as the run did', async () => {
    const { exitCode, stdout } = await ordeal(['explain', 'latest', ...out]);
    expect(exitCode).toBe(1);
    const parts = [
      /^invalid {2}raft-kv violated a guarantee/,
      /^What broke$/m,
      /^ {2}lost-write-or-stale-read: .* reads are stale \(\d+ occurrence/m,
      /^ {4}key k\d+: .* if read → \d+ .*stale/m,
      /^ {4}#\d+ .* read k\d+ → \d+$/m,
      /^ {2}active faults:$/m,
      /^ {2}violated guarantee \(linearizable\): every operation takes effect/m,
      /^Around the witness /m,
      /^ {2}[\d.]+s +n\d +role +\w+ → leader$/m,
      /^Why this is a violation$/m,
      /^ {2}no pending operation can come next:$/m,
      /^Root cause$/m,
      /^ {2}without fault f2 \(partition .*\) at .*, none of \d+ branches fail; with it, (all|\d+ of) \d+$/m,
      /^Repeat {2}npx --no ordeal run raft-kv/m,
      /^Shrink {2}npx --no ordeal shrink /m,
    ];
    const places = parts.map((part) => stdout.search(part));
    expect(places).not.toContain(-1);
    expect(places).toEqual([...places].sort((a, b) => a - b));
    // The second time nothing is simulated, and the report shows it too.
    const again = await ordeal(['explain', 'latest', '--json', ...out]);
    const { origin } = JSON.parse(again.stdout);
    expect(origin).toEqual(JSON.parse(readFileSync(join(folder, 'latest', 'origin.json'), 'utf8')));
    // Most branches after f1 fail too, but this run survived f1.
    expect(origin.causes).toMatchObject([{ what: { kind: 'fault', id: 'f2' } }]);
    expect(readFileSync(page, 'utf8')).toContain('<h2 id="origin-title">');
  });

  it('gives a real run its diagnosis and next steps, but no counterfactual runs', async () => {
    const copy = join(folder, 'raft-kv', 'in-real-time');
    cpSync(join(folder, 'latest'), copy, { recursive: true, dereference: true });
    rmSync(join(copy, 'origin.json'));
    const path = join(copy, 'test.json');
    const text = readFileSync(path, 'utf8');
    writeFileSync(path, text.replace('"runtime": "sim"', '"runtime": "process"'));
    const { exitCode, stdout } = await ordeal(['explain', copy, ...out]);
    expect(exitCode).toBe(1);
    expect(stdout).toMatch(/stale-read: .*Around the witness.*ordeal shrink/s);
    expect(stdout).not.toMatch(/Root cause|not determined/);
  });
});

describe('ordeal open', () => {
  it('gives the report to the program that shows files, and makes it where it is missing', async () => {
    const seen = join(folder, 'seen.txt');
    const opener = join(folder, 'opener.sh');
    writeFileSync(opener, `#!/bin/sh\nprintf %s "$1" > '${seen}'\n`);
    chmodSync(opener, 0o755);
    rmSync(page);
    const { exitCode } = await ordeal(['open', 'latest', ...out], { ORDEAL_OPENER: opener });
    expect(exitCode).toBe(0);
    const shown = readFileSync(seen, 'utf8');
    expect(shown).toMatch(/report\.html$/);
    expect(existsSync(shown)).toBe(true);
  });

  it('names the file where no such program is', async () => {
    const { exitCode, stdout, stderr } = await ordeal(['open', 'latest', ...out], {
      ORDEAL_OPENER: '/nonexistent/opener',
    });
    expect(exitCode).toBe(0);
    expect(stdout).toMatch(/^Report {2}\/.*report\.html\n$/);
    expect(stderr).toContain('open the file in a browser');
  });
});

describe('ordeal serve', () => {
  it('serves the list of runs on the loopback address, until a signal', async () => {
    const started = startOrdeal(['serve', '--port', '0', ...out]);
    let said = '';
    const url = await new Promise<string>((resolve) => {
      started.stdout.on('data', (chunk: Buffer) => {
        said += String(chunk);
        const found = /http:\/\/127\.0\.0\.1:\d+\//.exec(said);
        if (found !== null) resolve(found[0]);
      });
    });
    const text = await new Promise<string>((resolve, reject) => {
      get(url, (response) => {
        let body = '';
        response.on('data', (chunk: Buffer) => {
          body += String(chunk);
        });
        response.on('end', () => resolve(body));
      }).on('error', reject);
    });
    expect(text).toContain('stale-read');
    started.kill('SIGINT');
    const { exitCode } = await started;
    expect(exitCode).toBe(0);
  });

  it('is a mistake without a folder of runs', async () => {
    const { exitCode, stderr } = await ordeal(['serve', '--out', join(folder, 'none')]);
    expect(exitCode).toBe(254);
    expect(stderr).toContain('does not exist');
  });
});
