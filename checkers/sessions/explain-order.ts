// Why there is no order in which the transactions could have committed, step by step.

import { type Finding, showKey, showMops } from '../elle/findings.ts';
import { opIndex, recordedMops } from '../elle/transactions.ts';
import { ownerOf } from './commit-graph.ts';
import type { Dependencies } from './dependencies.ts';
import { type Knowledge, linksBetween, linksInWords } from './knowledge.ts';
import type { Obligations } from './obligations.ts';
import type { VersionCycle } from './version-orders.ts';

interface Step {
  readonly from: number;
  readonly to: number;
  readonly relation: 'process' | 'wr' | 'ww';
  readonly text: string;
  readonly key: string;
  /** Who knew of the first transaction and was shown the second, and through whom it knew. */
  readonly readers?: readonly number[];
}

/** Transactions each of which had to commit before the next, and the last before the first. */
export function explainOrder(
  dependencies: Dependencies,
  obligations: Obligations,
  cycle: readonly number[],
  knowledge: Knowledge,
): Finding {
  const { table } = dependencies;
  const ops = cycle.map((txn) => opIndex(table, txn));
  const steps = cycle.map((from, i) =>
    explainStep(dependencies, obligations, [from, cycle[(i + 1) % cycle.length]!], knowledge),
  );
  const names = ops.map((op) => `#${op}`);
  const shown = names.length > 24 ? [...names.slice(0, 7), '…', names.at(-1)] : names;
  const readers = steps.flatMap((step) => step.readers ?? []);
  const involved = [...new Set([...cycle, ...readers])];
  return {
    summary:
      `${ops.length} transactions form a cycle in the commit ` +
      `order: ${shown.join(' → ')} → ${names[0]}.`,
    ops: involved.map((txn) => opIndex(table, txn)),
    details: {
      cycle: ops,
      steps: steps.map(({ readers: _, ...step }) => step),
      explanation: [
        ...involved.slice(0, 100).map((txn) => whatItDid(dependencies, txn)),
        ...steps
          .slice(0, 100)
          .map(({ from, to, text }) => `#${from} commits before #${to}, because ${text}.`),
      ],
    },
  };
}

function whatItDid({ table }: Dependencies, txn: number): string {
  const what = showMops(recordedMops(table, txn));
  return `#${opIndex(table, txn)} (process ${table.process[txn]}): ${what}`;
}

/** A transaction was shown the initial state of a key although it knew of a writer of it. */
export function explainMissed(
  dependencies: Dependencies,
  writer: number,
  read: number,
  knowledge: Knowledge,
): Finding {
  const { table, readKey } = dependencies;
  const knower = readerOf(dependencies, read);
  const [reader, known] = [opIndex(table, knower), opIndex(table, writer)];
  const key = table.mops.keys[readKey[read]!]!;
  const links = linksToRead(dependencies, writer, read, knowledge);
  const although =
    links?.length === 0
      ? 'although it had written it itself'
      : `although #${known} had written it and must have been visible` +
        `${links === undefined ? '' : `: ${linksInWords(dependencies, links)}`}`;
  return {
    summary: `#${reader} read the initial state of key ${showKey(key)}, ${although}.`,
    key,
    ops: [known, reader, ...(links ?? []).map(({ to }) => opIndex(table, to))],
  };
}

function explainStep(
  dependencies: Dependencies,
  obligations: Obligations,
  [from, to]: readonly [number, number],
  knowledge: Knowledge,
): Step {
  const { table, readStart, readKey, readWriter, versions } = dependencies;
  const [first, second] = [opIndex(table, from), opIndex(table, to)];
  const ends = { from: first, to: second };
  if (linksBetween(dependencies, from, to, ['S']) !== undefined) {
    const text = `process ${table.process[from]} did #${first} and then #${second}`;
    return { ...ends, relation: 'process', text, key: '' };
  }
  for (let read = readStart[to]!; read < readStart[to + 1]!; read += 1) {
    if (readWriter[read] !== from) continue;
    const key = showKey(table.mops.keys[readKey[read]!]);
    return { ...ends, relation: 'wr', text: `#${second} read key ${key} from #${first}`, key };
  }
  const read = obligations.readBetween(from, to);
  if (read < 0) {
    const version = versions.find(({ before, after }) => before === from && after === to);
    const key = showKey(table.mops.keys[version!.key]);
    const reader = shownBy(dependencies, version!);
    const shown = reader < 0 ? '' : `, as #${opIndex(table, reader)} shows`;
    const text = `#${first} appended to key ${key} before #${second} did${shown}`;
    return { ...ends, relation: 'ww', text, key, readers: reader < 0 ? [] : [reader] };
  }
  const key = showKey(table.mops.keys[readKey[read]!]);
  const { text, readers } = shownLater(dependencies, from, read, knowledge);
  return {
    ...ends,
    relation: 'ww',
    text: `both wrote key ${key}; ${text} #${second} wrote`,
    key,
    readers,
  };
}

/** Whose list shows who appended first: it has elements of both, or only of the first; or -1. */
function shownBy(
  { table, isCounted }: Dependencies,
  { key, before, after }: Dependencies['versions'][number],
): number {
  const { mops } = table;
  let reader = -1;
  for (let read = 0; read < mops.count; read += 1) {
    if (mops.key[read] !== key || !isCounted(read)) continue;
    const writers = mops.lists.of(read).map((value) => {
      const write = mops.writes.get(key, mops.values.code(value));
      return write < 0 ? -1 : mops.txn[write];
    });
    if (!writers.includes(before)) continue;
    reader = mops.txn[read]!;
    if (writers.includes(after)) break;
  }
  return reader;
}

/** Why who made a read had to know of the writer, and whom that rests on. */
function shownLater(
  dependencies: Dependencies,
  writer: number,
  read: number,
  knowledge: Knowledge,
): { readonly text: string; readonly readers: readonly number[] } {
  const { table } = dependencies;
  const reader = readerOf(dependencies, read);
  const links = linksToRead(dependencies, writer, read, knowledge) ?? [];
  const why = links.length === 0 ? '' : ` (${linksInWords(dependencies, links)})`;
  return {
    text:
      `#${opIndex(table, writer)} must have been visible to #${opIndex(table, reader)}${why}, which read ` +
      'the value that',
    readers: [...new Set([reader, ...links.map(({ to }) => to)])],
  };
}

/** How a writer can have known of an earlier one, where the order of their versions follows. */
const WRITTEN_AFTER: Knowledge = ['S', 'R', 'RS', ''];

/** Versions of one key each of which had to come before the next. */
export function explainVersions(
  dependencies: Dependencies,
  { writes, reads }: VersionCycle,
  knowledge: Knowledge,
): Finding {
  const { table, writeStart, writeKey } = dependencies;
  const writers = writes.map((write) => ownerOf(writeStart, write));
  const key = table.mops.keys[writeKey[writes[0]!]!]!;
  const involved = new Set(writers);
  const reasons = writers.map((from, i) => {
    const to = writers[(i + 1) % writers.length]!;
    const [first, second] = [`#${opIndex(table, from)}`, `#${opIndex(table, to)}`];
    const read = reads[i] ?? -1;
    if (read >= 0) {
      const { text, readers } = shownLater(dependencies, from, read, knowledge);
      for (const txn of readers) involved.add(txn);
      return `${first} wrote before ${second}, because ${text} ${second} wrote.`;
    }
    const links = linksBetween(dependencies, from, to, WRITTEN_AFTER) ?? [];
    for (const link of links) involved.add(link.to);
    const why = links.length === 0 ? '' : `, because ${linksInWords(dependencies, links)}`;
    return from === to
      ? `${first} would have written after itself${why}.`
      : `${first} wrote before ${second}${why}.`;
  });
  const txns = [...involved].sort((a, b) => opIndex(table, a) - opIndex(table, b));
  const ops = writers.map((txn) => `#${opIndex(table, txn)}`);
  return {
    summary:
      `The versions of key ${showKey(key)} cannot be ordered: ` +
      (ops.length === 1
        ? `${ops[0]} would have written after itself.`
        : `${ops.join(' wrote before ')}, which wrote before ${ops[0]}.`),
    key,
    ops: txns.map((txn) => opIndex(table, txn)),
    details: { explanation: [...txns.map((txn) => whatItDid(dependencies, txn)), ...reasons] },
  };
}

/** Why who made a read knew of the writer then: of itself only once it had written. */
function linksToRead(
  dependencies: Dependencies,
  writer: number,
  read: number,
  knowledge: Knowledge,
): ReturnType<typeof linksBetween> {
  const reader = readerOf(dependencies, read);
  const isEarly = writer === reader && dependencies.readAfterOwn[read] === 0;
  const possible =
    isEarly && knowledge !== 'any' ? knowledge.filter((steps) => steps !== '') : knowledge;
  return linksBetween(dependencies, writer, reader, possible);
}

/** The transaction that made a read. */
function readerOf({ readStart }: Dependencies, read: number): number {
  return ownerOf(readStart, read);
}
