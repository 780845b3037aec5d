// Gates real clusters as a new user would: installs the package, and runs `init`, the install command
// that it prints, and the gate with default flags. The projects stay in DIRECTORY.
//
//   npm pack && npx tsx bench/servers/gates.ts TARBALL DIRECTORY DEPLOYMENT[:ADVICE]…
//
// DEPLOYMENT is a folder in test/docker/servers/deployments. ADVICE selects one of its unsafe settings,
// and adds `--bail`, so that the time is that of the first finding.

import { mkdirSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { execa } from 'execa';
import { findEngine } from '../../src/runtime/docker/engine/engine.ts';
import type { SweepResults } from '../../src/sweep/types.ts';
import {
  copyDeployment,
  editConfig,
  loadDeployment,
} from '../../test/docker/servers/support/deployment.ts';
import { buildStandIn } from '../../test/docker/servers/support/stand-in.ts';

const [tarball, directory, ...cases] = process.argv.slice(2);
if (tarball === undefined || directory === undefined)
  throw new Error('expected TARBALL DIRECTORY DEPLOYMENT…');
const search = await findEngine();
if (!search.found) throw new Error(search.reason);
mkdirSync(directory, { recursive: true });

for (const each of cases) {
  const [name = '', id] = each.split(':');
  const { images, unsafe = {} } = await loadDeployment(name);
  const variant = id === undefined ? {} : unsafe[id];
  if (variant === undefined)
    throw new Error(`${name}: expected ${Object.keys(unsafe).join(', ')}, got ${id}`);
  for (const image of images) await buildStandIn(search.engine, image);
  const cwd = join(mkdtempSync(join(directory, `${each.replace(':', '-')}-`)), name);
  copyDeployment(name, cwd, variant);
  writeFileSync(join(cwd, 'package.json'), '{}\n');
  const env = { NO_COLOR: '1', npm_config_audit: 'false', npm_config_update_notifier: 'false' };
  const shell = execa({ cwd, env });
  const start = performance.now();
  await shell`npm install --save-dev ${resolve(tarball)}`;
  const { stdout } = await shell`npx --no ordeal init`;
  const [, install] = /\bnpm (install .*?) to install/.exec(stdout.replace(/\s+/g, ' ')) ?? [];
  if (install !== undefined) await shell('npm', install.split(' '));
  editConfig(cwd, variant);
  const output = {
    stdout: { file: join(cwd, 'gate.txt') },
    stderr: { file: join(cwd, 'progress.txt') },
  };
  const { exitCode = 255 } = await shell({
    ...output,
    reject: false,
  })`npx --no ordeal sweep --level scenarios ${id === undefined ? [] : ['--bail']}`;
  const seconds = Math.round((performance.now() - start) / 1_000);
  console.log(`${each}: exit ${exitCode} in ${seconds} s (${cwd})`);
  if (exitCode !== 1) continue;
  const { violations }: SweepResults = JSON.parse(
    readFileSync(join(cwd, 'runs/latest/sweep.json'), 'utf8'),
  );
  for (const { text, advice = [], otherAdvice = [] } of violations)
    console.log(`  ${text}. ${[...advice, ...otherAdvice].join(' ')}`);
}
