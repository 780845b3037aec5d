// Adya's PL-1: no cycle of write–write dependencies (G0), where every write is a version. Then the
// transactions can be put in an order in which no other writes a key between two writes of one. A
// write comes after each version of another transaction that its own had read of that key before.

import { type Admit, type Order, someOrder, statesOf } from './orders.ts';
import type { Operation } from './small-history.ts';
import type { Member, World } from './world.ts';

/** Whether a world has such an order. Indeterminate transactions count as failed. */
export function readUncommitted(world: World): boolean {
  if (!world.members.every(({ isOk }) => isOk)) return false;
  const anywhere: Admit<null> = () => [null];
  const seen = world.isList ? seenLists(world) : [];
  if (!everybodyWrote(world)) return false;
  return someOrder(world, anywhere, (order) =>
    world.isList
      ? seen.every((lists, key) =>
          lists.some((list) => statesOf(world, order)[key]!.startsWith(list)),
        )
      : order.every(({ member }, place) => readsBeforeItWrites(member, place, order, world)),
  );
}

/** Nothing was read that nobody wrote, or more often than it was written. */
function everybodyWrote(world: World): boolean {
  const writes = [...world.members.flatMap(({ operations }) => operations), ...world.failed].filter(
    (operation) => operation.writes,
  );
  const times = (value: string, key: number) =>
    writes.filter((write) => write.key === key && write.value === value).length;
  return world.members.every(({ operations }) =>
    operations.every(
      ({ writes: isWrite, key, value }) =>
        isWrite || [...value].every((each) => value.split(each).length - 1 <= times(each, key)),
    ),
  );
}

/** Whether each value that is read and then overwritten may have been there before. */
function readsBeforeItWrites(
  member: Member,
  place: number,
  order: Order<null>,
  world: World,
): boolean {
  const isWriteOf = (read: Operation) => (operation: Operation) =>
    operation.writes && operation.key === read.key && operation.value === read.value;
  return member.operations.every((read, at) => {
    if (read.writes || read.value === '') return true;
    if (!member.operations.some((op, i) => i > at && op.writes && op.key === read.key)) return true;
    if ([...world.failed, ...member.operations].some(isWriteOf(read))) return true;
    return order.slice(0, place).some((other) => other.member.operations.some(isWriteOf(read)));
  });
}

/**
 * Of each key the longest list with which all reads agree: each is a prefix of it or begins with
 * it. What failed transactions appended is skipped, and so is what indeterminate ones read. There
 * are several such lists where a failed transaction appended the same as another one.
 */
function seenLists(world: World): readonly (readonly string[])[] {
  const operations = world.members.flatMap((member) => member.operations);
  return Array.from({ length: world.keys }, (_, key) => {
    const appended = operations.filter((op) => op.writes && op.key === key);
    const failed = world.failed.filter((op) => op.key === key);
    const reads = world.members
      .flatMap((member) => (member.isOk ? member.operations : []))
      .filter((op) => !op.writes && op.key === key)
      .map(({ value }) => value);
    return waysToSkip(reads, valuesOf(appended), valuesOf(failed)).map(agreedList);
  });
}

function valuesOf(operations: readonly Operation[]): string {
  return operations.map(({ value }) => value).join('');
}

/**
 * The lists without what only failed transactions appended, for every choice of who appended what.
 * Lists that begin in the same way were the same list then.
 */
function waysToSkip(
  reads: readonly string[],
  appended: string,
  failed: string,
): readonly (readonly string[])[] {
  const places = reads.flatMap((read) => [...read].map((_each, i) => read.slice(0, i + 1)));
  const open = [...new Set(places)].filter((place) => {
    return appended.includes(place.at(-1)!) && failed.includes(place.at(-1)!);
  });
  const ways = Array.from({ length: 1 << open.length }, (_, chosen) => {
    const isSkipped = (place: string) =>
      !appended.includes(place.at(-1)!) || (chosen & (1 << open.indexOf(place))) !== 0;
    const parts = reads.map((read) => {
      const skipped = [...read].filter((_each, i) => isSkipped(read.slice(0, i + 1)));
      const kept = [...read].filter((_each, i) => !isSkipped(read.slice(0, i + 1)));
      return { skipped: skipped.join(''), kept: kept.join('') };
    });
    const isPossible = parts.every(
      ({ skipped, kept }) => isAmong(skipped, failed) && isAmong(kept, appended),
    );
    return isPossible ? parts.map(({ kept }) => kept) : undefined;
  });
  return ways.filter((way) => way !== undefined);
}

/** Whether no character is there more often than in the other text. */
function isAmong(text: string, other: string): boolean {
  return [...text].every((each) => text.split(each).length <= other.split(each).length);
}

function agreedList(reads: readonly string[]): string {
  const prefixes = reads.flatMap((read) => [...read].map((_each, i) => read.slice(0, i + 1)));
  return prefixes
    .filter((list) => reads.every((read) => read.startsWith(list) || list.startsWith(read)))
    .reduce((longest, list) => (list.length > longest.length ? list : longest), '');
}
