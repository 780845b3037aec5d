// Registers that are only read and written, and never compared.

import type { Random } from '../src/base/random.ts';
import type { OpTemplate } from '../src/generator/template.ts';
import { isNumberOrNull } from './answers.ts';
import type { OperationShape } from './workload.ts';

/** Of 100 operations so many are reads. */
const READS = 50;

export const plainRegister = {
  read: {
    summary: 'reads a key, possibly stale',
    key: true,
    takes: null,
    gives: 'its value, or null if unset',
    fits: isNumberOrNull,
    idempotent: true,
  },
  write: {
    summary: 'writes a key',
    key: true,
    takes: 'the new value, unique per key',
    gives: null,
  },
} as const satisfies Readonly<Record<string, OperationShape>>;

export function drawPlainOperation(random: Random, key: string, fresh: number): OpTemplate {
  return random.int(100) < READS ? { f: 'read', key } : { f: 'write', key, value: fresh };
}
