// What transactions read in a store that isolates them as a level says. Nothing depends on this
// being right: histories are judged by definitions, and this only makes all kinds of them.

import type { Json } from '../../../src/base/json.ts';
import { type Draw, pick } from './draws.ts';
import type { ObjectKind } from './small-history.ts';

/** What a transaction will do, and when. */
export interface Plan {
  readonly process: number;
  readonly begin: number;
  readonly end: number;
  readonly outcome: 'ok' | 'info' | 'fail';
  readonly operations: readonly {
    readonly f: string;
    readonly key: number;
    readonly value: number | null;
  }[];
}

/**
 * `serial`: one after the other; `snapshot`: each from the state at its begin; `committed`: each
 * read from what is committed by then; `partial`: each sees some of the transactions before it;
 * `random`: each read shows any state there ever was; `dirty`: operations of all transactions
 * interleave on one state.
 */
const LEVELS = [
  'serial',
  'snapshot',
  'snapshot',
  'committed',
  'partial',
  'partial',
  'partial',
  'random',
  'dirty',
] as const;

type State = readonly (readonly number[])[];

const EMPTY: State = [[], [], []];

interface Commit {
  readonly plan: Plan;
  /** The commits that it saw. */
  readonly seen: ReadonlySet<Commit>;
  readonly state: State;
}

/** For each transaction the value of each of its operations, as a client would record it. */
export function performed(kind: ObjectKind, plans: readonly Plan[], draw: Draw): Json[][] {
  const level = pick(LEVELS, draw);
  if (level === 'dirty') return interleaved(kind, plans, draw);
  const commits: Commit[] = [];
  const results: Json[][] = plans.map(() => []);
  const sees = { causes: draw(2) === 0, rivals: draw(2) === 0 };
  const order = plans.map((_plan, txn) => txn).sort((a, b) => plans[a]!.end - plans[b]!.end);
  for (const txn of order) {
    const plan = plans[txn]!;
    const seen =
      level === 'snapshot'
        ? commits.filter((other) => other.plan.end <= plan.begin)
        : level === 'partial'
          ? someOf(commits, plan, sees, draw)
          : commits;
    const view = EMPTY.map((_none, key) => {
      const last = seen.findLast(({ plan: other }) => writesKey(other, key));
      return [...(last?.state[key] ?? [])];
    });
    plan.operations.forEach(({ f, key, value }, at) => {
      const isOwn = plan.operations.some((op, i) => i < at && op.f !== 'r' && op.key === key);
      if (f !== 'r') write(view, f, key, value!);
      else if (!isOwn && level === 'random') view[key] = [...anyState(commits, draw)[key]!];
      else if (!isOwn && level === 'committed' && draw(2) === 0) {
        view[key] = [...(commits.at(-2)?.state ?? EMPTY)[key]!];
      }
      results[txn]!.push(f === 'r' ? shown(kind, view[key]!) : value);
    });
    if (plan.outcome === 'fail' || (plan.outcome === 'info' && draw(2) === 0)) continue;
    const state = (commits.at(-1)?.state ?? EMPTY).map((list) => [...list]);
    for (const { f, key, value } of plan.operations) if (f !== 'r') write(state, f, key, value!);
    commits.push({ plan, seen: new Set(seen), state });
  }
  return results;
}

/** Some commits; with all that they saw, and with all that write the same keys, if told so. */
function someOf(
  commits: readonly Commit[],
  plan: Plan,
  sees: { readonly causes: boolean; readonly rivals: boolean },
  draw: Draw,
): readonly Commit[] {
  const chosen = new Set<Commit>();
  for (const commit of [...commits].reverse()) {
    const isRival = plan.operations.some(({ f, key }) => f !== 'r' && writesKey(commit.plan, key));
    const isCause = [...chosen].some(({ seen }) => seen.has(commit));
    const mustSee = (sees.rivals && isRival) || (sees.causes && isCause);
    if (mustSee || draw(2) === 0) chosen.add(commit);
  }
  return commits.filter((commit) => chosen.has(commit));
}

function anyState(commits: readonly Commit[], draw: Draw): State {
  return commits[draw(commits.length + 1) - 1]?.state ?? EMPTY;
}

function writesKey({ operations }: Plan, key: number): boolean {
  return operations.some((operation) => operation.f !== 'r' && operation.key === key);
}

function interleaved(kind: ObjectKind, plans: readonly Plan[], draw: Draw): Json[][] {
  const results: Json[][] = plans.map(() => []);
  const state: number[][] = EMPTY.map(() => []);
  const isOpen = (plan: Plan, txn: number) => results[txn]!.length < plan.operations.length;
  for (let first = 0; first < plans.length;) {
    if (!isOpen(plans[first]!, first)) {
      first += 1;
      continue;
    }
    const txn = draw(2) === 0 ? Math.min(first + 1, plans.length - 1) : first;
    const operation = plans[txn]!.operations[results[txn]!.length];
    if (operation === undefined) continue;
    const { f, key, value } = operation;
    if (f !== 'r') write(state, f, key, value!);
    results[txn]!.push(f === 'r' ? shown(kind, state[key]!) : value);
  }
  return results;
}

function write(state: number[][], f: string, key: number, value: number): void {
  state[key] = f === 'append' ? [...state[key]!, value] : [value];
}

function shown(kind: ObjectKind, list: readonly number[]): Json {
  return kind === 'list-append' ? [...list] : (list[0] ?? null);
}
