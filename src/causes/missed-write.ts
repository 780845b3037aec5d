// Finds the two ends of a witness: an acknowledged write, and the later operation that missed it.

import type { Json } from '../base/json.ts';
import { valuesWrittenBy } from '../history/writes.ts';
import type { CauseFacts, Request } from './types.ts';

/** In these findings, something took effect that should not have. */
const WITHOUT_MISS = /applied|accepted|duplicate/;

export interface MissedWrite {
  readonly write: Request;
  readonly later: Request;
}

/** The last such write. If no operation reads its key, as with locks, the first that another follows. */
export function missedWriteOf({ witness, subject }: CauseFacts): MissedWrite | null {
  if (subject.id.split('-or-').every((name) => WITHOUT_MISS.test(name))) return null;
  const completed = witness.filter(({ isOk }) => isOk);
  const pairs = completed
    .filter(({ isWrite }) => isWrite)
    .flatMap((write) =>
      witness
        .filter((later) => later !== write && later.from >= write.until)
        .filter((later) => later.isOk || expectedInVain(later, write))
        .map((later) => ({ write, later, isMissed: !later.isOk || misses(later, write) })),
    );
  const last = pairs.findLast(({ isMissed }) => isMissed)?.write;
  const found =
    pairs.find(({ write, isMissed }) => write === last && isMissed) ??
    pairs.find(({ isMissed }) => isMissed === undefined);
  return found === undefined ? null : { write: found.write, later: found.later };
}

/** Whether it is a compare-and-set that was refused, although it expected the value of this write. */
function expectedInVain({ invoke, completion }: Request, write: Request): boolean {
  if (invoke.f !== 'cas' || completion?.error?.code !== 'preconditionFailed') return false;
  const [expected] = Array.isArray(invoke.value) ? invoke.value : [];
  return valuesWrittenBy(write.invoke).some(
    ([key, written]) => key === (invoke.key ?? '') && written === expected,
  );
}

/** Undefined unless it read a key of the write. */
function misses(later: Request, { invoke }: Request): boolean | undefined {
  const comparisons = valuesWrittenBy(invoke).flatMap(([key, written]) =>
    valuesReadBy(later, key).map((read) =>
      [read].flat().some((element) => JSON.stringify(element) === JSON.stringify(written)),
    ),
  );
  return comparisons.length === 0 ? undefined : comparisons.includes(false);
}

function valuesReadBy({ invoke, completion }: Request, key: string): readonly Json[] {
  const value = completion?.value ?? null;
  if (invoke.f === 'txn' && Array.isArray(value))
    return value.flatMap((step) =>
      Array.isArray(step) && step[0] === 'r' && step[1] === key ? [step[2] ?? null] : [],
    );
  return invoke.f === 'read' && (invoke.key ?? '') === key ? [value] : [];
}
