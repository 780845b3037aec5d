// Kills the engine while runs start, work, heal, read for the last time and stop. Each must end by
// itself as unknown, with the reason, its history, and the command that removes what is left.
//
//   npm run build && npx tsx bench/damage/engine-losses.ts [--count 10] [--seed 1]
//
// Exit code 1 where one did not.

import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { hostMonotonicMs } from '../../src/base/clock.ts';
import { createRandom } from '../../src/base/random.ts';
import { inPlace, type Place, pause, stackIn, untilPhase } from './place.ts';

const { values } = parseArgs({
  options: { count: { type: 'string', default: '10' }, seed: { type: 'string', default: '1' } },
});
const random = createRandom(Number(values.seed)).fork('losses');

/** When the engine goes, and at most how long after the phase began: the later ones are short. */
const phases = [
  { phase: 'start', withinMs: 2_000 },
  { phase: 'main', withinMs: 2_500 },
  { phase: 'heal', withinMs: 50 },
  { phase: 'final', withinMs: 20 },
  { phase: 'stop', withinMs: 200 },
] as const;

let problems = 0;
await inPlace(async (place) => {
  await place.start(['run', 'raft-kv', '--time-limit', '1s', '--out', place.folder]);
  for (let loss = 0; loss < Number(values.count); loss++) {
    const { phase, withinMs } = phases[loss % phases.length] as (typeof phases)[number];
    const afterMs = random.int(withinMs);
    const out = join(place.folder, `loss-${loss}`);
    const words = ['--runtime', 'docker', '--nodes', '3', '--time-limit', '3s', '--out', out];
    const running = place.start(['run', 'raft-kv', ...words]);
    await untilPhase(running, phase);
    await pause(afterMs);
    await place.engine.kill();
    const began = hostMonotonicMs();
    const { exitCode, stdout, stderr } = await running;
    const took = ((hostMonotonicMs() - began) / 1_000).toFixed(1);
    await place.engine.start();
    const missing = [
      ...missingIn(out, phase, exitCode, `${stdout}\n${stderr}`),
      ...(await leftAfterCleaning(place)),
    ];
    const end = missing.length === 0 ? 'as it should be' : missing.join('; ');
    process.stdout.write(`${phase} + ${afterMs} ms: over ${took} s later, ${end}\n`);
    if (missing.length === 0) continue;
    problems++;
    process.stdout.write(`${stdout}\n${stderr}\n`);
  }
});
process.stdout.write(`${values.count} losses, ${problems} not as they should be\n`);
process.exitCode = problems === 0 ? 0 : 1;

function missingIn(
  out: string,
  phase: string,
  exitCode: number | undefined,
  text: string,
): readonly string[] {
  const missing: string[] = [];
  if (exitCode !== 2) missing.push(`exit code ${exitCode}`);
  if (!text.startsWith('unknown ')) missing.push('the verdict is not unknown');
  if (!text.includes('engine-lost')) missing.push('engine-lost is not said');
  if (!text.includes('ordeal clean')) missing.push('clean is not named');
  const stack = stackIn(text);
  if (stack !== null) missing.push(`a stack: ${stack}`);
  if (phase === 'start') return missing;
  const history = join(out, 'latest', 'history.jsonl');
  const events = existsSync(history) ? readFileSync(history, 'utf8').split('\n').length - 1 : 0;
  if (events < 10) missing.push(`${events} events in the history`);
  return missing;
}

async function leftAfterCleaning({ engine, start }: Place): Promise<readonly string[]> {
  const { exitCode, stdout } = await start(['clean']);
  const left = [
    await engine.docker('ps', '-aq'),
    await engine.docker('volume', 'ls', '-q'),
    await engine.docker('network', 'ls', '-q', '--filter', 'type=custom'),
  ].flatMap((ids) => ids.split('\n').filter((id) => id !== ''));
  if (exitCode === 0 && left.length === 0) return [];
  return [`clean (exit ${exitCode}) left ${left.length} things: ${stdout}`];
}
