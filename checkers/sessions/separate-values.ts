// Registers to which several transactions wrote the same value: a read of it may have seen any of
// them. Here every such write gets a value of its own, and every choice of what the reads saw makes
// a table in which values are unique.

import { NIL_CODE } from '../elle/interner.ts';
import { type MicroOpColumns, READ, WRITE, writesOf } from '../elle/micro-ops.ts';
import { OK, recoded, type TransactionTable } from '../elle/transactions.ts';

/** Codes from here down are given to no value; see ValueInterner. */
const FIRST_CODE = -0x40000000;

export interface SeparatedValues {
  /** In how many ways the reads can be explained. */
  readonly choices: number;
  /** One of them, by its number. The table is good until the next is asked for. */
  table(choice: number): TransactionTable;
}

/** A read of `initialCode` may also have seen the initial state. */
export function separateValues(table: TransactionTable, initialCode?: number): SeparatedValues {
  const { mops } = table;
  const code = mops.code.slice();
  const codesOf = codesOfRepeated(mops);
  const open: { readonly read: number; readonly codes: readonly number[] }[] = [];
  for (let mop = 0; mop < mops.count; mop += 1) {
    const codes = codesOf.get(mops.writes.get(mops.key[mop]!, mops.code[mop]!));
    const mayBeInitial = mops.code[mop] === initialCode;
    if (codes === undefined && !mayBeInitial) continue;
    if (mops.kind[mop] === WRITE) code[mop] = codes?.get(mops.txn[mop]!) ?? code[mop]!;
    else if (table.outcome[mops.txn[mop]!] === OK) {
      const written = codes === undefined ? [code[mop]!] : possibleCodes(mops, mop, codes);
      const seen = mayBeInitial ? [...written, NIL_CODE] : written;
      code[mop] = seen[0]!;
      if (seen.length > 1) open.push({ read: mop, codes: seen });
    }
  }
  const separated = recoded(table, code);
  return {
    choices: open.reduce((product, { codes }) => product * codes.length, 1),
    table: (choice) => {
      let rest = choice;
      for (const { read, codes } of open) {
        code[read] = codes[rest % codes.length]!;
        rest = Math.floor(rest / codes.length);
      }
      return separated;
    },
  };
}

/** By the first write of each repeated value: the code that each of its writers gets for it. */
function codesOfRepeated({ sameWrites, txn }: MicroOpColumns) {
  let next = FIRST_CODE;
  const codesOf = new Map<number, ReadonlyMap<number, number>>();
  for (const [first, writes] of sameWrites) {
    codesOf.set(first, new Map(writes.map((write) => [txn[write]!, next--])));
  }
  return codesOf;
}

/**
 * Its own latest write if that is the value, and what others left; failing these, anything. It may
 * have read another's where it saw that its own was overwritten.
 */
function possibleCodes(
  mops: MicroOpColumns,
  read: number,
  codes: ReadonlyMap<number, number>,
): readonly number[] {
  const reader = mops.txn[read]!;
  let own = mops.previous[read]!;
  while (own >= 0 && mops.kind[own] === READ) own = mops.previous[own]!;
  const isOwn = own >= 0 && mops.code[own] === mops.code[read];
  const left = writesOf(mops, mops.key[read]!, mops.code[read]!)
    .filter((write) => mops.txn[write] !== reader && mops.intermediate[write] === 0)
    .map((write) => mops.txn[write]!);
  const seen = isOwn ? [reader, ...left] : left;
  return seen.length > 0 ? seen.map((txn) => codes.get(txn)!) : [...codes.values()];
}
