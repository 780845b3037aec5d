// A run as OpenTelemetry has it (OTLP, JSON encoding): each operation is a trace, with the messages
// that it set off where the run has recorded them, and all faults are another one. So people look
// at a run in the viewer that they have.
//
// That a message was set off by another one is known where a node sends it in the very moment in
// which it gets that one: in simulation, as long as it waits for nothing in between. All other
// messages between nodes are left out.

import { groupBy } from '../../checkers/group-by.ts';
import { type Operation, operationsOf } from '../../checkers/operations.ts';
import type { Json, JsonObject } from '../base/json.ts';
import type { FaultRecord } from '../faults/fault-record.ts';
import type { History, Op } from '../history/types.ts';
import type { MessageEvent } from '../runtime/observation/message-trace.ts';
import { faultText } from './faults.ts';

export interface Traced {
  readonly system: string;
  /** 16 hexadecimal digits that differ between runs; every trace id starts with them. */
  readonly idPrefix: string;
  /** Milliseconds since the Unix epoch. */
  readonly startedAt: number;
  readonly history: History;
  readonly faults: readonly FaultRecord[];
  readonly messages: readonly MessageEvent[];
}

/** OTLP's codes (`SpanKind`, `StatusCode`). */
const kinds = { internal: 1, client: 3, producer: 4 } as const;
const ERROR = 2;

interface Span {
  /** Who did it: a service of its own. */
  readonly service: string;
  readonly trace: number;
  readonly id: string;
  readonly parent?: string;
  readonly name: string;
  readonly kind: keyof typeof kinds;
  /** Nanoseconds since the start of the run. */
  readonly from: number;
  readonly until: number;
  readonly about: JsonObject;
  /** What went wrong. */
  readonly error?: string;
}

/** The body of an `ExportTraceServiceRequest`. */
export function tracesOf(run: Traced): Json {
  const end = run.history.at(-1)?.time ?? 0;
  const operations = operationsOf(run.history, () => true);
  const spans = [
    ...operations.flatMap(({ began, ended }) =>
      typeof began.process === 'number' ? [operationSpan(began, ended, end)] : [],
    ),
    ...run.faults.map(faultSpan),
    ...messageSpans(run.messages, operations),
  ];
  const services = [...new Set(spans.map(({ service }) => service))];
  return {
    resourceSpans: services.map((service) => ({
      resource: {
        attributes: attributesOf({ 'service.name': service, 'service.namespace': run.system }),
      },
      scopeSpans: [
        {
          scope: { name: 'ordeal' },
          spans: spans.filter((span) => span.service === service).map((span) => encoded(span, run)),
        },
      ],
    })),
  };
}

function operationSpan(began: Op, ended: Op | null, end: number): Span {
  const { f, key, process, index } = began;
  const { type = 'info', error, value = began.value ?? null, time = end } = ended ?? {};
  return {
    service: 'clients',
    trace: index,
    id: operationId(index),
    name: key === undefined ? f : `${f} ${key}`,
    kind: 'client',
    from: began.time,
    until: time,
    about: { process: Number(process), outcome: type, asked: began.value ?? null, value },
    ...(type !== 'ok' && { error: error === undefined ? type : `${error.code}: ${error.text}` }),
  };
}

const operationId = (index: number): string => `1${hex(index, 15)}`;

/** No operation has this index. */
const FAULTS = 2 ** 48;

function faultSpan({ id, kind, injectedAt, healedAt, resolved }: FaultRecord, place: number): Span {
  return {
    ...{ service: 'faults', trace: FAULTS, id: `3${hex(place, 15)}`, kind: 'internal' },
    ...{ name: faultText(kind, resolved), from: injectedAt, until: healedAt },
    about: { id, kind, resolved: resolved as unknown as Json },
  };
}

function messageSpans(
  messages: readonly MessageEvent[],
  operations: readonly Operation[],
): readonly Span[] {
  const byClient = groupBy(operations, ({ began }) => `c${began.process}`);
  const spans = new Map<number, Span>();
  /** By node the message that it got last. */
  const latest = new Map<string, { readonly time: number; readonly id: number }>();
  for (const { time, event, id, src, dest, body, reason } of messages) {
    const span = spans.get(id);
    if (event === 'received') latest.set(dest, { time, id });
    if (event !== 'sent') {
      if (span !== undefined) {
        spans.set(id, { ...span, until: time, ...(reason !== undefined && { error: reason }) });
      }
      continue;
    }
    const asked = byClient
      .get(src)
      ?.find(({ began, ended }) => began.time <= time && (ended?.time ?? time) >= time);
    const before = latest.get(src);
    const cause = before?.time === time ? spans.get(before.id) : undefined;
    const trace = asked?.began.index ?? cause?.trace;
    if (trace === undefined) continue;
    spans.set(id, {
      ...{ service: asked === undefined ? src : 'clients', trace, id: `2${hex(id, 15)}` },
      parent: asked === undefined ? (cause as Span).id : operationId(trace),
      ...{ name: `${body.type} to ${dest}`, kind: 'producer', from: time, until: time },
      about: { body },
    });
  }
  return [...spans.values()];
}

function encoded(span: Span, { startedAt, idPrefix }: Traced): JsonObject {
  const nanoseconds = (time: number): string =>
    String(BigInt(startedAt) * 1_000_000n + BigInt(Math.round(time)));
  return {
    traceId: idPrefix + hex(span.trace + 1, 16),
    spanId: span.id,
    ...(span.parent !== undefined && { parentSpanId: span.parent }),
    name: span.name,
    kind: kinds[span.kind],
    startTimeUnixNano: nanoseconds(span.from),
    endTimeUnixNano: nanoseconds(span.until),
    attributes: attributesOf(span.about),
    ...(span.error !== undefined && { status: { code: ERROR, message: span.error } }),
  };
}

const attributesOf = (values: JsonObject): Json =>
  Object.entries(values).map(([key, value]) => ({
    key,
    value: { stringValue: typeof value === 'string' ? value : JSON.stringify(value) },
  }));

const hex = (number: number, digits: number): string => number.toString(16).padStart(digits, '0');
