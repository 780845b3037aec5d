// Why a transaction had to know of another: what its session had done or read before, and what came
// before that in other sessions.

import { showKey } from '../elle/findings.ts';
import { int32Column } from '../elle/large-columns.ts';
import { OK, opIndex } from '../elle/transactions.ts';
import type { Dependencies } from './dependencies.ts';

/**
 * How far knowledge goes, as the steps that may lead from the writer to who knows of it: `S` to a
 * later transaction of the session, `R` to one that read from it. `any`: every chain of these.
 */
export type Knowledge = readonly string[] | 'any';

interface Link {
  readonly from: number;
  readonly to: number;
  /** The key that was read, or -1 where both are of one session. */
  readonly key: number;
}

/** The links from the writer to who knows of it; undefined where there are none of that kind. */
export function linksBetween(
  dependencies: Dependencies,
  writer: number,
  knower: number,
  knowledge: Knowledge,
): readonly Link[] | undefined {
  if (knowledge === 'any') return anyChain(dependencies, writer, knower);
  for (const steps of knowledge) {
    const links = chain(dependencies, writer, knower, steps);
    if (links !== undefined) return links;
  }
  return undefined;
}

/** `process 1 did #0 before #2, and #4 read key x from #2`. */
export function linksInWords({ table }: Dependencies, links: readonly Link[]): string {
  return links
    .map(({ from, to, key }) => {
      const [first, second] = [`#${opIndex(table, from)}`, `#${opIndex(table, to)}`];
      return key < 0
        ? `process ${table.process[from]} did ${first} before ${second}`
        : `${second} read key ${showKey(table.mops.keys[key])} from ${first}`;
    })
    .join(', and ');
}

/** Goes back from who knows, a step at a time. */
function chain(
  dependencies: Dependencies,
  writer: number,
  knower: number,
  steps: string,
): readonly Link[] | undefined {
  if (steps === '') return writer === knower ? [] : undefined;
  for (const link of linksTo(dependencies, knower, steps.at(-1)!)) {
    const before = chain(dependencies, writer, link.from, steps.slice(0, -1));
    if (before !== undefined) return [...before, link];
  }
  return undefined;
}

function* linksTo(dependencies: Dependencies, to: number, step: string): Generator<Link> {
  const { table, previous, readStart, readKey, readWriter } = dependencies;
  if (step === 'S') {
    for (let from = previous[to]!; from >= 0; from = previous[from]!) {
      if (table.outcome[from] === OK) yield { from, to, key: -1 };
    }
    return;
  }
  for (let read = readStart[to]!; read < readStart[to + 1]!; read += 1) {
    if (readWriter[read]! >= 0) yield { from: readWriter[read]!, to, key: readKey[read]! };
  }
}

/** The shortest chain, breadth first. Any earlier transaction of a session is one link away. */
function anyChain(
  dependencies: Dependencies,
  writer: number,
  knower: number,
): readonly Link[] | undefined {
  const { previous, count, readStart, readKey, readWriter } = dependencies;
  // Per transaction: its link towards the knower.
  const after = int32Column(count).fill(-1);
  const keys = int32Column(count);
  /** 1 if the transaction and all before it in its session have been reached. */
  const swept = new Uint8Array(count);
  const queue = [knower];
  const reach = (from: number, to: number, key: number): void => {
    if (from < 0 || after[from] !== -1) return;
    after[from] = to;
    keys[from] = key;
    queue.push(from);
  };
  for (let at = 0; at < queue.length && after[writer] === -1; at += 1) {
    const to = queue[at]!;
    for (let read = readStart[to]!; read < readStart[to + 1]!; read += 1) {
      reach(readWriter[read]!, to, readKey[read]!);
    }
    for (let from = previous[to]!; from >= 0 && swept[from] === 0; from = previous[from]!) {
      swept[from] = 1;
      reach(from, to, -1);
    }
  }
  if (after[writer] === -1) return undefined;
  const links: Link[] = [];
  for (let from = writer; links.length === 0 || from !== knower; from = after[from]!) {
    links.push({ from, to: after[from]!, key: keys[from]! });
  }
  return links;
}
