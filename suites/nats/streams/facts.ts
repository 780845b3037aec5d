// Collects what a history proves about each stream. Times are the indexes of events.

import type { History, Op } from 'ordeal/generator';
import type { AuditedStream, Message, Publication } from './types.ts';

export interface Request {
  readonly invoked: number;
  /** Infinite for an indeterminate request, which may take effect at any later time. */
  readonly acknowledged: number;
}

export interface StreamFacts {
  /** The requests that did not fail: creations by incarnation, and publications by element. */
  readonly creations: Map<number, Request>;
  readonly publications: Map<number, Publication>;
  readonly deletions: Request[];
  /** For each incarnation, the first result which proves that it was created. */
  readonly proofs: Map<number, number>;
  /** Every acknowledgement and read of a message. */
  readonly sightings: (Message & { readonly index: number })[];
  readonly scans: { readonly messages: readonly Message[]; readonly index: number }[];
}

export interface Audit extends Request {
  readonly streams: ReadonlyMap<string, AuditedStream>;
}

export interface Facts {
  readonly streams: ReadonlyMap<string, StreamFacts>;
  /** The last audit, if it began after all other operations had ended. */
  readonly audit: Audit | null;
}

export function collectFacts(history: History): Facts {
  const streams = new Map<string, StreamFacts>();
  const factsOf = (name: string): StreamFacts => {
    const facts = streams.get(name) ?? noFacts();
    streams.set(name, facts);
    return facts;
  };
  const open = new Map<Op['process'], Op>();
  let audit: Audit | null = null;
  let loadEnd = -1;
  for (const op of history) {
    if (op.process === 'nemesis') continue;
    if (op.f !== 'audit') loadEnd = op.index;
    const request = open.get(op.process);
    if (op.type === 'invoke') open.set(op.process, op);
    if (op.type === 'invoke' || request === undefined) continue;
    open.delete(op.process);
    if (op.type === 'fail') continue;
    if (op.f !== 'audit') note(factsOf(String(request.key)), request, op.type === 'ok' ? op : null);
    else if (op.type === 'ok') {
      const audited = op.value as readonly AuditedStream[];
      for (const { name, messages } of audited)
        for (const message of messages) noteMessage(factsOf(name), message, op.index);
      const byName = new Map(audited.map((stream) => [stream.name, stream]));
      for (const name of byName.keys()) factsOf(name);
      audit = { invoked: request.index, acknowledged: op.index, streams: byName };
    }
  }
  for (const request of open.values())
    if (request.f !== 'audit') note(factsOf(String(request.key)), request, null);
  return { streams, audit: audit !== null && audit.invoked > loadEnd ? audit : null };
}

function noFacts(): StreamFacts {
  return {
    creations: new Map(),
    publications: new Map(),
    deletions: [],
    proofs: new Map(),
    sightings: [],
    scans: [],
  };
}

function note(facts: StreamFacts, { f, value, index }: Op, success: Op | null): void {
  const request = { invoked: index, acknowledged: success?.index ?? Infinity };
  if (f === 'delete') facts.deletions.push(request);
  else if (f === 'create') {
    facts.creations.set(value as number, request);
    if (success !== null) noteProof(facts, value as number, success.index);
  } else if (f === 'scan' && success?.value) {
    const messages = success.value as readonly Message[];
    facts.scans.push({ messages, index: success.index });
    for (const message of messages) noteMessage(facts, message, success.index);
  } else if (success?.value) noteMessage(facts, success.value as Message, success.index);
  if (f === 'publish') facts.publications.set((value as Publication).element, value as Publication);
}

function noteMessage(facts: StreamFacts, message: Message, index: number): void {
  facts.sightings.push({ ...message, index });
  noteProof(facts, message.incarnation, index);
}

function noteProof({ proofs }: StreamFacts, incarnation: number, index: number): void {
  if (!proofs.has(incarnation)) proofs.set(incarnation, index);
}
