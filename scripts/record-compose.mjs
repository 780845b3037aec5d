// Records what `docker-compose config` makes of the cases in test/unit/config/compose/differential.
// Usage: npx tsx scripts/record-compose.mjs [PATH OF docker-compose]

import { spawnSync } from 'node:child_process';
import { mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import {
  cases,
  recordedPath,
  shell,
  writeFiles,
} from '../test/unit/config/compose/differential/cases.ts';
import { summaryOfConfig } from '../test/unit/config/compose/differential/summaries.ts';

const [program = 'docker-compose'] = process.argv.slice(2);

function record(name, files, named = []) {
  const folder = realpathSync(mkdtempSync(join(tmpdir(), 'compose-')));
  try {
    writeFiles(folder, files);
    const args = [...named.flatMap((file) => ['-f', file]), 'config', '--format', 'json'];
    const env = { ...shell, PATH: process.env['PATH'] };
    const { error, status, stdout, stderr } = spawnSync(program, args, {
      cwd: folder,
      env,
      encoding: 'utf8',
    });
    if (error !== undefined) throw error;
    if (status === 0) return summaryOfConfig(stdout, folder, shell);
    console.log(`${name}: refused: ${stderr.trim()}`);
    return 'refused';
  } finally {
    rmSync(folder, { recursive: true });
  }
}

const results = cases.map(({ name, files, named }) => [name, record(name, files, named)]);
writeFileSync(recordedPath, `${JSON.stringify(Object.fromEntries(results), null, 2)}\n`);
spawnSync('npx', ['biome', 'format', '--write', recordedPath], { stdio: 'inherit' });
