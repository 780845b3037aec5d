import { execa } from 'execa';
import { expect, it } from 'vitest';
import { root } from '../../../support/imports.ts';

const FILL = `import { heapShortage } from './src/runtime/sim/heap-guard.ts';
const kept = [];
let shortage;
while ((shortage = heapShortage()) === null) kept.push(Array(20_000).fill(0.5));
console.log(shortage, kept.length);`;

it('reports a small heap as nearly full before V8 aborts', async () => {
  const words = ['--max-old-space-size=96', '--input-type=module', '--eval', FILL];
  const { stdout } = await execa(process.execPath, words, { cwd: root });
  expect(stdout).toContain('the heap of 96 MiB is nearly full');
});
