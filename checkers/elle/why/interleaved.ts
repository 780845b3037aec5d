// Why writes interleave, which read-uncommitted forbids (G0): transactions each of which wrote a
// key before the next one did, and the last before the first. Every write counts, also one that its
// own transaction overwrites.
//
//   #0 comes before #1, because #1 wrote 2 to key x after it had read the 1 of #0.
//   But #1 comes before #0, because #0 wrote 3 to key x after it had read the 2 of #1.

import type { Json } from '../../../src/base/json.ts';
import type { History } from '../../../src/history/types.ts';
import { show, showKey } from '../findings.ts';
import type { OrderNeeded } from '../models.ts';
import { type MicroOp, microOpsOf, numberOf, type Pair, pairsOf } from './part.ts';

interface Link {
  readonly from: Pair;
  readonly to: Pair;
  readonly why: string;
}

interface Write {
  readonly pair: Pair;
  readonly value: Json;
}

/** Undefined where no such transactions are found. */
export function interleavedInWords(
  part: History,
  order: OrderNeeded,
): readonly string[] | undefined {
  const pairs = pairsOf(part).filter(({ completion }) => completion?.type === 'ok');
  const links = [
    ...pairs.flatMap((pair) => linksSeenBy(pair, pairs)),
    ...pairs.flatMap((from) => pairs.flatMap((to) => linkInTime(from, to, order))),
  ];
  const cycles = links.map((link) => cycleThrough(link, links)).filter((one) => one !== undefined);
  const [cycle] = cycles.sort((a, b) => a.length - b.length);
  return cycle?.map(({ from, to, why }, i) => {
    const but = i > 0 && i === cycle.length - 1 ? 'But ' : '';
    return `${but}${nameOf(from)} comes before ${nameOf(to)}, because ${why}.`;
  });
}

function linksSeenBy(reader: Pair, pairs: readonly Pair[]): readonly Link[] {
  if (reader.completion?.type !== 'ok') return [];
  const mops = microOpsOf(reader);
  return mops.flatMap(([name, key, value], at): readonly Link[] => {
    if (name !== 'r') return [];
    const writes = pairs.flatMap((pair) => writesOf(pair, key));
    if (Array.isArray(value)) return linksInList(reader, key, value, writes);
    const next = mops.slice(at).find((mop) => mop[0] !== 'r' && isSame(mop[1], key));
    const source = writes.find((write) => write.pair !== reader && isSame(write.value, value));
    if (next === undefined || source === undefined) return [];
    const to = `${nameOf(reader)} wrote ${show(next[2])} to key ${showKey(key)}`;
    const why = `${to} after reading ${show(value)} from ${nameOf(source.pair)}`;
    return [{ from: source.pair, to: reader, why }];
  });
}

/** A list shows who appended after whom; what is missing in it came later. */
function linksInList(
  reader: Pair,
  key: Json,
  list: readonly Json[],
  writes: readonly Write[],
): readonly Link[] {
  const shown = list.flatMap((each) => writes.find((write) => isSame(write.value, each)) ?? []);
  const missing = writes.filter((write) => !shown.includes(write));
  const last = shown.at(-1);
  const link = (first: Write, second: Write, how: string): readonly Link[] => {
    if (first.pair === second.pair) return [];
    const [from, to] = [first, second].map(({ pair }) => nameOf(pair));
    const why =
      `${to} appended ${show(second.value)} to key ${showKey(key)} after ${from} appended ` +
      `${show(first.value)}, as ${nameOf(reader)} ${how}`;
    return [{ from: first.pair, to: second.pair, why }];
  };
  return [
    ...shown.slice(1).flatMap((write, i) => link(shown[i]!, write, 'read')),
    ...(last === undefined ? [] : missing.flatMap((write) => link(last, write, 'did not see it'))),
  ];
}

function linkInTime(from: Pair, to: Pair, order: OrderNeeded): readonly Link[] {
  if (order === 'none' || from === to || from.completion?.type !== 'ok') return [];
  if (from.completion.index > (to.invocation?.index ?? -1)) return [];
  const process = from.completion.process;
  if (process === to.invocation?.process) {
    return [{ from, to, why: `process ${process} did ${nameOf(from)} before ${nameOf(to)}` }];
  }
  if (order !== 'realtime') return [];
  return [{ from, to, why: `${nameOf(from)} had returned when ${nameOf(to)} began` }];
}

/** The shortest way from the end of a link back to its beginning, and the link itself first. */
function cycleThrough(first: Link, links: readonly Link[]): readonly Link[] | undefined {
  const met = new Set([first.to]);
  const ways: (readonly Link[])[] = [[first]];
  for (const way of ways) {
    const end = way.at(-1)!.to;
    if (end === first.from) return way;
    for (const link of links) {
      if (link.from !== end || met.has(link.to)) continue;
      met.add(link.to);
      ways.push([...way, link]);
    }
  }
  return undefined;
}

function writesOf(pair: Pair, key: Json): readonly Write[] {
  return microOpsOf(pair)
    .filter(([name, keyed]: MicroOp) => name !== 'r' && isSame(keyed, key))
    .map(([, , value]) => ({ pair, value }));
}

function isSame(a: Json, b: Json): boolean {
  return JSON.stringify(a) === JSON.stringify(b);
}

function nameOf(pair: Pair): string {
  return `#${numberOf(pair)}`;
}
