// The table of docs/reference/exit-codes.md.

import { reasons } from '../src/verdict/reasons.ts';
import { type Texts, table } from './page-tables.ts';

export function reasonTables(): Texts {
  const rows = Object.entries(reasons).map(([code, { kind, isAcceptable, endsRun, isDerived }]) => [
    `\`${code}\``,
    kind,
    ...[isAcceptable, endsRun, isDerived].map((isSet) => (isSet ? 'yes' : 'no')),
  ]);
  const heads = [
    'code',
    'kind',
    'allowed in `reasons`',
    'ends the run',
    'recomputed by `ordeal check`',
  ];
  return new Map([['reasons', table(heads, rows)]]);
}
