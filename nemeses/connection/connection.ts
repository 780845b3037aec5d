// Breaks exchanges on TCP connections, between services and between clients and services, so that
// the caller cannot know whether its request took effect.

import { defineNemesis, type FieldProblem } from '../../src/faults/vocabulary/nemesis.ts';
import {
  DECODED_EFFECTS,
  type ExchangeEffect,
  type ExchangeFault,
} from '../../src/runtime/abilities/exchanges.ts';
import type { Link } from '../../src/runtime/faults.ts';
import { aimAt, linkProblems, linksAmong } from '../parts/call-links.ts';
import { askOf, sendersOf } from '../parts/links.ts';
import { withoutOne, withParams } from '../parts/narrowing.ts';
import { linksSchema, percentSchema } from '../parts/schemas.ts';
import { connectionEvidenceRules, measureExchanges, measureSeveral } from './evidence.ts';
import {
  type ConnectionFault,
  type ConnectionParams,
  closingFaults,
  drawCombined,
  drawSingle,
} from './generate.ts';
import { connectionSchema, resolvedEffectSchema } from './schema.ts';
import { callsText, shareText } from './words.ts';

export const connection = defineNemesis<ConnectionFault, ConnectionParams<readonly Link[]>>({
  name: 'connection',
  huntWeight: 4,
  summary: 'loses or delays replies; resets, closes or fails connections; turns them read-only',
  needsServers: true,
  mustHitOnce: true,
  durationMs: { minimum: 2_500, maximum: 6_000 },
  draw: (random, nodes, _tolerance, stubs = []) => drawSingle(random, nodes.length + stubs.length),
  drawAlternate: drawCombined,
  closing: closingFaults,
  schema: connectionSchema,
  problems: ({ params }, nodes, stubs) => [
    ...linkProblems(params.links, nodes, stubs),
    ...outageProblems(params),
  ],
  needs({ params }) {
    const decodes = effectsOf(params).some(({ type }) => DECODED_EFFECTS.includes(type));
    return ['break-exchanges', 'disturb-clients', ...(decodes ? (['decode-calls'] as const) : [])];
  },
  resolve({ params: { links, effect, percent } }, view, random) {
    return { ...aimAt(links, view, random), effect, percent };
  },
  resolvedSchema: { links: linksSchema, effect: resolvedEffectSchema, percent: percentSchema },
  actors: ({ links }) => sendersOf(links),
  asks: (fault) => ({ links: askOf(fault.links, { exchanges: exchangeFaults(fault) }) }),
  evidence(fault, context) {
    const { links, effect } = fault;
    return 'type' in effect
      ? measureExchanges({ ...fault, effect }, context)
      : measureSeveral(links, exchangeFaults(fault), 'exchange', context);
  },
  evidenceRules: connectionEvidenceRules,
  text: (fault) => `${shareText(effectsOf(fault), fault.percent)} on ${callsText(fault.links)}`,
  color: { light: '#0b7a75', dark: '#5fd4cb' },
  aimed: (fault, { links }) => withParams(fault, { links }),
  narrower(fault) {
    const { links } = fault.params;
    return [
      ...withoutOne(effectsOf(fault.params)).map((effect) => withParams(fault, { effect })),
      ...withoutOne(typeof links === 'string' ? [] : links).map((fewer) =>
        withParams(fault, { links: fewer }),
      ),
    ];
  },
  among(fault, names) {
    const links = linksAmong(fault.params.links, names);
    return links.length === 0 ? null : withParams(fault, { links });
  },
});

function effectsOf({ effect }: ConnectionParams): readonly ExchangeEffect[] {
  return [effect].flat();
}

function exchangeFaults(params: ConnectionParams): readonly ExchangeFault[] {
  return effectsOf(params).map((effect) => ({ effect, percent: params.percent }));
}

function outageProblems(params: ConnectionParams): readonly FieldProblem[] {
  if (params.percent === 100 || effectsOf(params).every(({ type }) => type !== 'outage')) return [];
  return [{ field: 'params/percent', message: `must be 100 for an outage, got ${params.percent}` }];
}
