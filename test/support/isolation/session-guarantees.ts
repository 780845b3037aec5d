// The session guarantees of Terry et al. (1994), with transactions for operations: who reads a key
// from t1 and has to know of another transaction that wrote it reads a later version than that
// one's. Versions of each key have an order of their own.
//
// S is the order of each process, WR leads from a writer to who read from it. A transaction has to
// know of:
//   read your writes      those before it by S
//   monotonic reads       by WR;S
//   monotonic writes      by S;WR; and versions of a key are in the order of S
//   writes follow reads   by WR;S?;WR; and versions of a key are in the order of WR;S?
//   PRAM                  by S, WR;S, S;WR and S;WR;S; and versions of a key are in the order of S

import { type Member, type World, written } from './world.ts';

type Guarantee =
  'read-your-writes' | 'monotonic-reads' | 'monotonic-writes' | 'writes-follow-reads' | 'pram';

/** Which member was read from, as a bit; INITIAL for nobody. */
interface Read {
  readonly reader: Member;
  readonly at: number;
  readonly key: number;
  readonly value: string;
  readonly from: number;
}

const INITIAL = 0;

/** The version of the second comes after that of the first. */
type Pair = readonly [key: number, first: number, second: number];

export function guarantees(guarantee: Guarantee): (world: World) => boolean {
  return (world) =>
    choicesOf(world).some((reads) => {
      const pairs = [
        ...acrossReads(guarantee, world, reads),
        ...writeOrder(guarantee, world, reads),
      ];
      return Array.from({ length: world.keys }, (_, key) => key).every((key) =>
        hasVersionOrder(world, key, [...pairs, ...within(guarantee, world, reads)], reads),
      );
    });
}

/** Every way to say who each read is from; none where a read shows what no other one left. */
function choicesOf(world: World): readonly Read[][] {
  let choices: Read[][] = [[]];
  for (const reader of world.members) {
    reader.operations.forEach(({ writes, key, value }, at) => {
      if (writes) return;
      const writers = world.members.filter((member) => {
        const upTo = member === reader ? at : member.operations.length;
        const left = lastOf(world, member, key, upTo);
        return left !== '' && (world.isList ? value.endsWith(left) : value === left);
      });
      const sources = [...(value === '' ? [INITIAL] : []), ...writers.map(({ bit }) => bit)];
      choices = choices.flatMap((reads) =>
        sources.map((from) => [...reads, { reader, at, key, value, from }]),
      );
    });
  }
  return choices;
}

/** What a transaction alone makes of a key with its first so many operations. */
function lastOf(world: World, { operations }: Member, key: number, upTo: number): string {
  return operations
    .slice(0, upTo)
    .filter((operation) => operation.writes && operation.key === key)
    .reduce((state, operation) => written(world, state, operation), '');
}

/** S and WR as functions from a set of members to all that lead to one of them. */
function relationsOf(world: World, reads: readonly Read[]) {
  const union = (set: number, before: (member: Member) => number) =>
    world.members.reduce((all, member) => (set & member.bit ? all | before(member) : all), 0);
  return {
    s: (set: number) => union(set, (member) => member.before),
    wr: (set: number) =>
      reads.reduce(
        (all, { reader, from }) => (set & reader.bit && from !== reader.bit ? all | from : all),
        0,
      ),
  };
}

function acrossReads(guarantee: Guarantee, world: World, reads: readonly Read[]): readonly Pair[] {
  const { s, wr } = relationsOf(world, reads);
  const known = (txn: number): number => {
    switch (guarantee) {
      case 'read-your-writes':
        return s(txn);
      case 'monotonic-reads':
        return wr(s(txn));
      case 'monotonic-writes':
        return s(wr(txn));
      case 'writes-follow-reads':
        return wr(wr(txn)) | wr(s(wr(txn)));
      case 'pram':
        return s(txn) | wr(s(txn)) | s(wr(txn)) | s(wr(s(txn)));
    }
  };
  return reads.flatMap(({ reader, key, from }) => {
    if (from === reader.bit) return [];
    const others = world.members.filter(({ bit }) => known(reader.bit) & bit && bit !== from);
    return others.map(({ bit }): Pair => [key, bit, from]);
  });
}

function writeOrder(guarantee: Guarantee, world: World, reads: readonly Read[]): readonly Pair[] {
  const { s, wr } = relationsOf(world, reads);
  const before = (txn: number): number => {
    if (guarantee === 'monotonic-writes' || guarantee === 'pram') return s(txn);
    return guarantee === 'writes-follow-reads' ? wr(txn) | wr(s(txn)) : 0;
  };
  return world.members.flatMap((later) =>
    world.members
      .filter(({ bit }) => before(later.bit) & bit)
      .flatMap((earlier) =>
        Array.from({ length: world.keys }, (_, key): Pair => [key, earlier.bit, later.bit]),
      ),
  );
}

/** Inside of a transaction reads do not go back, nor behind its own writes. */
function within(guarantee: Guarantee, world: World, reads: readonly Read[]): readonly Pair[] {
  const all = guarantee === 'pram';
  return reads.flatMap((read): Pair[] => {
    const { reader, at, key, from } = read;
    const pairs: Pair[] = [];
    const hasWritten = lastOf(world, reader, key, at) !== '';
    if ((all || guarantee === 'read-your-writes') && hasWritten && from !== reader.bit) {
      pairs.push([key, reader.bit, from]);
    }
    if (all || guarantee === 'monotonic-reads') {
      const earlier = reads.findLast((r) => r.reader === reader && r.key === key && r.at < at);
      if (earlier !== undefined && earlier.from !== from) pairs.push([key, earlier.from, from]);
    }
    return pairs;
  });
}

/** Whether the writers of a key can be put in an order that keeps the pairs. */
function hasVersionOrder(
  world: World,
  key: number,
  pairs: readonly Pair[],
  reads: readonly Read[],
): boolean {
  const writers = world.members.filter((member) => member.written & (1 << key));
  const among = pairs.filter(
    ([of, first, second]) =>
      of === key &&
      writers.some(({ bit }) => bit === first) &&
      (second === INITIAL || writers.some(({ bit }) => bit === second)),
  );
  if (among.some(([, , second]) => second === INITIAL)) return false;
  const extend = (done: number, state: string): boolean => {
    if (writers.every(({ bit }) => done & bit)) return true;
    return writers.some((member) => {
      if (done & member.bit) return false;
      if (among.some(([, first, second]) => second === member.bit && !(done & first))) return false;
      const isShown = reads.every(({ reader, at, key: of, value, from }) => {
        if (of !== key || from !== member.bit) return true;
        const upTo = reader === member ? at : member.operations.length;
        const left = lastOf(world, member, key, upTo);
        return value === (world.isList ? state + left : left);
      });
      const left = lastOf(world, member, key, member.operations.length);
      return isShown && extend(done | member.bit, world.isList ? state + left : left);
    });
  };
  return extend(0, '');
}
