// Runs and replays the systems of ../simulated-set, in a copy of that folder.

import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { ordeal } from './ordeal.ts';

const SHORT = [
  '--runtime',
  'sim',
  '--seed',
  '1',
  '--time-limit',
  '2s',
  '--rate',
  '10',
  '--keys',
  '1',
  '--concurrency',
  '2',
];
const ENV = { SET_GREETING: 'hello', TZ: 'Asia/Tokyo' };

export function project() {
  const folder = temporaryFolder('simulated-set');
  cpSync(new URL('../simulated-set', import.meta.url), folder, { recursive: true });
  writeFileSync(join(folder, 'package.json'), '{"type":"module"}');
  const [config, out] = [join(folder, 'ordeal.config.ts'), join(folder, 'out')];
  const flags = ['--config', config, '--out', out];
  return {
    folder,
    config,
    out,
    flags,
    run: (system: string, nemesis = 'none', ...more: string[]) =>
      ordeal(['run', system, ...SHORT, '--nemesis', nemesis, ...more, ...flags], ENV),
    replay: (...more: string[]) => ordeal(['replay', 'latest', ...more, ...flags], ENV),
    stored: (name: string) => readFileSync(join(out, 'latest', name), 'utf8'),
  };
}
