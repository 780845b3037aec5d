// Prints whether the kernel accepts a write to a vDSO from a process that is not its tracer.

import { openSync, readFileSync, writeSync } from 'node:fs';

const [, start] = /^(\w+)-.*\[vdso\]/m.exec(readFileSync('/proc/self/maps', 'utf8'));
try {
  writeSync(openSync('/proc/self/mem', 'r+'), Buffer.from([0x7f]), 0, 1, Number(`0x${start}`));
  console.log('result plain-write "ok"');
} catch ({ code }) {
  console.log(`result plain-write "${code}"`);
}
