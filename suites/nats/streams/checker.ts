// Checks the `streams` workload. A replica that has not applied a deletion may still serve the old
// incarnation, so only the final audit shows that a stream has returned or is lost. Scans show the
// lost messages of incarnations that are deleted before the audit.

import { type Anomaly, type Checker, defineChecker } from 'ordeal';
import { type Audit, collectFacts, type StreamFacts } from './facts.ts';
import { AGREEMENT_MS, compare, isAgreed } from './replicas.ts';
import type { AuditedStream, Publication, Replica } from './types.ts';

export const GUARANTEE =
  'deleted streams stay deleted, and recreated ones keep their acknowledged messages';

export const streamsChecker: Checker = defineChecker({
  name: 'streams',
  promise: GUARANTEE,
  check(history) {
    const { streams, audit } = collectFacts(history);
    const anomalies: Anomaly[] = [];
    let reason: string | undefined;
    let recreated = 0;
    for (const [key, facts] of streams) {
      const final = audit?.streams.get(key);
      const found = [...checkSequences(facts), ...checkScans(facts)];
      if (audit === null || final === undefined)
        reason ??= `the final state of ${key} was not read`;
      else {
        for (const check of [checkExistence, checkLosses, checkMessages, checkReplicas])
          for (const each of check(final, audit, facts)) found.push(each);
        if (!isAgreed(final))
          reason ??= `a replica of ${key} did not catch up within ${AGREEMENT_MS / 1000} s`;
        if (facts.proofs.size > 1 && final.messages.length > 0) recreated++;
      }
      for (const kind of new Set(found.map((each) => each.kind))) {
        const first = found.find((each) => each.kind === kind) as Anomaly;
        anomalies.push({ ...first, key, summary: `stream ${key}: ${first.summary}` });
      }
    }
    const statistics = { streams: streams.size, recreated };
    if (anomalies.length > 0) return { verdict: 'invalid', anomalies, statistics };
    if (recreated === 0)
      reason ??= 'no stream was recreated and had messages at the end; raise --time-limit';
    return reason ? { verdict: 'unknown', reason, statistics } : { verdict: 'valid', statistics };
  },
});

function anomaly(kind: string, summary: string, ...ops: number[]): Anomaly {
  return { kind, summary, ops: [...new Set(ops)].sort((a, b) => a - b) };
}

/** Replicas store only committed messages, so these rules also hold for stale reads. */
function* checkSequences({ sightings, publications }: StreamFacts): Iterable<Anomaly> {
  const byPlace = new Map<string, (typeof sightings)[number]>();
  const byElement = new Map<number, (typeof sightings)[number]>();
  for (const seen of sightings) {
    const { incarnation, element, sequence, index } = seen;
    if (publications.get(element)?.incarnation !== incarnation)
      yield anomaly('unexpected-message', `message ${element} was never published`, index);
    const place = `sequence number ${sequence} of incarnation ${incarnation}`;
    const occupant = byPlace.get(place) ?? seen;
    byPlace.set(place, occupant);
    if (occupant.element !== element) {
      const summary = `messages ${occupant.element} and ${element} both have ${place}`;
      yield anomaly('reused-sequence', summary, occupant.index, index);
    }
    const first = byElement.get(element) ?? seen;
    byElement.set(element, first);
    if (first.sequence !== sequence) {
      const summary = `message ${element} has the sequence numbers ${first.sequence} and ${sequence}`;
      yield anomaly('duplicate-message', summary, first.index, index);
    }
  }
}

/** A stale scan may end early, but must not skip a message. */
function* checkScans({ scans, sightings }: StreamFacts): Iterable<Anomaly> {
  for (const scan of scans) {
    const last = scan.messages.at(-1);
    if (last === undefined) continue;
    const kept = new Set(scan.messages.map(({ element }) => element));
    for (const seen of sightings) {
      const isCovered = seen.incarnation === last.incarnation && seen.sequence <= last.sequence;
      if (isCovered && !kept.has(seen.element)) yield lostMessage(seen, seen.index, scan.index);
    }
  }
}

function lostMessage({ incarnation, element }: Publication, ...ops: number[]): Anomaly {
  const summary = `incarnation ${incarnation} lacks message ${element}, which was acknowledged or read`;
  return anomaly('lost-message', summary, ...ops);
}

function* checkExistence(
  { leader }: AuditedStream,
  { acknowledged: end }: Audit,
  { creations, deletions, proofs }: StreamFacts,
): Iterable<Anomaly> {
  if (leader === null) return;
  const exists = `incarnation ${leader.incarnation} exists at the end`;
  if (!creations.has(leader.incarnation))
    yield anomaly('unexpected-stream', `${exists}, but was never created`, end);
  const proof = proofs.get(leader.incarnation) ?? end;
  // The creation of another incarnation also proves a deletion.
  const removal = [...deletions, ...creations.values()].find(
    ({ invoked, acknowledged }) => invoked > proof && acknowledged < end,
  );
  if (removal !== undefined)
    yield anomaly(
      'resurrected-stream',
      `${exists}, but was deleted`,
      proof,
      removal.acknowledged,
      end,
    );
}

/** Each incarnation that is gone needs its own deletion, which had not ended before its creation. */
function* checkLosses(
  { leader }: AuditedStream,
  { acknowledged: end }: Audit,
  { creations, deletions, proofs }: StreamFacts,
): Iterable<Anomaly> {
  const gone = [...creations]
    .filter(([incarnation]) => proofs.has(incarnation) && incarnation !== leader?.incarnation)
    .sort(([, a], [, b]) => b.invoked - a.invoked);
  for (const [later, [incarnation, { invoked }]] of gone.entries()) {
    if (deletions.filter(({ acknowledged }) => acknowledged > invoked).length > later) continue;
    const subject = `incarnation ${incarnation}${later > 0 ? ' or a later one' : ''}`;
    const proof = proofs.get(incarnation) as number;
    yield anomaly('lost-stream', `${subject} is gone, but no client deleted it`, proof, end);
  }
}

function* checkMessages(
  { leader, messages }: AuditedStream,
  audit: Audit,
  { sightings }: StreamFacts,
): Iterable<Anomaly> {
  if (leader === null) return;
  const current = `incarnation ${leader.incarnation}`;
  for (const { incarnation, element } of messages) {
    if (incarnation === leader.incarnation) continue;
    const summary = `${current} has message ${element} of the deleted incarnation ${incarnation}`;
    yield anomaly('resurrected-message', summary, audit.acknowledged);
  }
  const kept = new Set(messages.map(({ element }) => element));
  for (const { incarnation, element, index } of sightings) {
    if (incarnation !== leader.incarnation || kept.has(element) || index > audit.invoked) continue;
    yield lostMessage({ incarnation, element }, index, audit.acknowledged);
  }
}

function* checkReplicas({ leader, replicas }: AuditedStream, audit: Audit): Iterable<Anomaly> {
  const expected = leader ? `the leader has ${describe(leader)}` : 'the stream does not exist';
  for (const [node, replica] of Object.entries(replicas)) {
    if (compare(replica, leader) !== 'diverged') continue;
    const kind =
      replica.incarnation === leader?.incarnation ? 'diverged-replica' : 'orphaned-replica';
    yield anomaly(kind, `${node} has ${describe(replica)}, but ${expected}`, audit.acknowledged);
  }
}

function describe({ incarnation, count, last, bytes }: Replica): string {
  return `incarnation ${incarnation} (messages: ${count}, last sequence: ${last}, bytes: ${bytes})`;
}
