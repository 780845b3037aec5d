// The `streams` workload: clients delete and recreate streams, and publish to them meanwhile.

import { defineWorkload, type Workload } from 'ordeal';
import { statsChecker } from 'ordeal/checkers';
import { finalOperations } from 'ordeal/generator';
import { GUARANTEE, streamsChecker } from './checker.ts';
import { streamOperations } from './generator.ts';
import { AGREEMENT_MS } from './replicas.ts';

/** An audit waits for the replicas, and then reads every message. */
const AUDIT_MS = 2 * AGREEMENT_MS;
/** At a high rate, a scan reads thousands of messages. */
const SCAN_MS = 10_000;
/** A creation includes an election, of up to 9 s. After a timeout, the stream is deleted unused. */
const CREATE_MS = 10_000;

export const streams: Workload = defineWorkload({
  name: 'streams',
  summary: 'NATS streams that are deleted and recreated under the same name',
  promise: GUARANTEE,
  operations: {
    create: {
      summary: 'creates a stream',
      key: true,
      takes: 'a unique incarnation',
      gives: null,
      timeoutMs: CREATE_MS,
    },
    delete: { summary: 'deletes a stream', key: true, takes: null, gives: null },
    publish: {
      summary: 'publishes a message to one incarnation',
      key: true,
      takes: '{incarnation, element}',
      gives: 'the same, with its `sequence`',
      repeats: 'value',
    },
    read: {
      summary: 'reads a message, possibly from a stale replica',
      key: true,
      takes: 'a sequence number',
      gives: 'the message, or null',
      idempotent: true,
    },
    scan: {
      summary: 'reads the messages of a stream before its deletion',
      key: true,
      takes: 'an incarnation',
      gives: 'a prefix of its messages, or null if the stream was not found',
      idempotent: true,
      timeoutMs: SCAN_MS,
    },
    audit: {
      summary: 'waits for the replicas to agree, and reads all streams',
      key: false,
      takes: 'the names of the streams',
      gives: 'their replicas and messages',
      idempotent: true,
      timeoutMs: AUDIT_MS,
    },
  },
  create({ random }) {
    const names = new Set<string>();
    return {
      generator: streamOperations(random, names),
      final: () => finalOperations([{ f: 'audit', value: [...names] }]),
      finalTimeoutMs: AUDIT_MS,
      checkers: [streamsChecker, statsChecker],
      required: ['publish', 'read'],
    };
  },
});
