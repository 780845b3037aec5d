// Answers plain HTTP requests with an error status, before or after the callee has handled them.

import { generatedAs } from '../../src/faults/vocabulary/call-faults.ts';
import type { ClusterView } from '../../src/faults/vocabulary/cluster-view.ts';
import { defineNemesis, type FieldProblem } from '../../src/faults/vocabulary/nemesis.ts';
import type { ExchangeFault, HttpError } from '../../src/runtime/abilities/exchanges.ts';
import type { Link } from '../../src/runtime/faults.ts';
import { ALL_CLIENTS } from '../../src/system/node-names.ts';
import { measureSeveral } from '../connection/evidence.ts';
import { callsText, effectText } from '../connection/words.ts';
import { aimAt, linkProblems, linksAmong, type PlannedLinks } from '../parts/call-links.ts';
import { askOf, type ChosenLinks, linksFrom, sendersOf } from '../parts/links.ts';
import { withoutOne, withParams } from '../parts/narrowing.ts';
import { linksSchema, percentSchema } from '../parts/schemas.ts';
import { drawWhole } from '../parts/weights.ts';
import { errorsSchema, httpSchema } from './schema.ts';

const GENERATED = generatedAs('http').toSorted((a, b) => (a.rank ?? 0) - (b.rank ?? 0));
const USUAL: readonly HttpError[] = GENERATED.flatMap(({ rank, error }) => (rank ? error : []));
const FURTHER: readonly HttpError[] = GENERATED.flatMap(({ rank, error }) => (rank ? [] : error));
const DURATION_MS = { minimum: 2_500, maximum: 6_000 };
const PERCENT = { minimum: 10, maximum: 20 };

interface Params<Links = PlannedLinks> {
  readonly links: Links;
  readonly errors: readonly HttpError[];
  /** The chance of each error, for each request. */
  readonly percent: number;
}

interface HttpFault {
  readonly params: Params;
}

export const http = defineNemesis<HttpFault, Params<readonly Link[]>>({
  name: 'http',
  summary: 'answers HTTP requests with 500, 503, 504 or 429, before or after the callee’s work',
  needsServers: true,
  needsHttpCalls: true,
  mustHitOnce: true,
  durationMs: DURATION_MS,
  draw: (random) => betweenServices(USUAL, drawWhole(random, PERCENT)),
  drawAlternate: (random) => betweenServices([...USUAL, ...FURTHER], drawWhole(random, PERCENT)),
  closing: [{ durationMs: DURATION_MS.minimum, fields: betweenServices(FURTHER, PERCENT.maximum) }],
  schema: httpSchema,
  problems: ({ params }, nodes, stubs) => [
    ...linkProblems(params.links, nodes, stubs),
    ...clientProblems(params),
  ],
  needs: () => ['break-exchanges', 'disturb-clients'],
  resolve: ({ params: { links, errors, percent } }, view, random) => ({
    ...(links === 'services' ? httpLinks(view) : aimAt(links, view, random)),
    errors,
    percent,
  }),
  resolvedSchema: { links: linksSchema, errors: errorsSchema, percent: percentSchema },
  actors: ({ links }) => sendersOf(links),
  lateStatuses: ({ errors }) =>
    errors.flatMap(({ status, when }) => (when === 'after' ? status : [])),
  asks: (fault) => ({ links: askOf(fault.links, { exchanges: exchangeFaults(fault) }) }),
  evidence: (fault, context) =>
    measureSeveral(fault.links, exchangeFaults(fault), 'plain HTTP request', context),
  evidenceRules: [
    {
      fault: 'http',
      measured: ['exchanges'],
      threshold: 'at least one of the system’s own requests got an injected error',
      otherwise: '`no plain HTTP request was affected on app → db`',
    },
  ],
  text(fault) {
    const errors = exchangeFaults(fault).map(({ effect }) => effectText(effect));
    const share = `${errors.length > 1 ? ', each' : ''} in ${fault.percent} % of requests`;
    return `${errors.join(', ')}${share} on ${callsText(fault.links) || 'no link'}`;
  },
  color: { light: '#a8326e', dark: '#f291c0' },
  aimed: (fault, { links }) => (links.length === 0 ? fault : withParams(fault, { links })),
  narrower(fault) {
    const { links, errors } = fault.params;
    return [
      ...withoutOne(errors).map((fewer) => withParams(fault, { errors: fewer })),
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

function betweenServices(errors: readonly HttpError[], percent: number): HttpFault {
  return { params: { links: 'services', errors, percent } };
}

/** Before the first request, any link may turn out to carry HTTP. */
function httpLinks({ nodes, stubs = [], httpCalls = [] }: ClusterView): ChosenLinks {
  const all = linksFrom(nodes, [...nodes, ...stubs]);
  const used = all.filter(({ from, to }) =>
    httpCalls.some((seen) => seen.from === from && seen.to === to),
  );
  if (used.length > 0) return { links: used };
  return {
    links: all,
    note: 'no HTTP between nodes was observed yet; other protocols pass unchanged',
  };
}

function exchangeFaults({ errors, percent }: Params): readonly ExchangeFault[] {
  return errors.map((error) => ({ effect: { type: 'http-error', ...error }, percent }));
}

function clientProblems({ links, errors }: Params): readonly FieldProblem[] {
  const hitsClients =
    typeof links === 'string'
      ? links === 'clients'
      : links.some(({ from }) => from === ALL_CLIENTS);
  const index = errors.findIndex(({ when }) => when === 'after');
  if (!hitsClients || index < 0) return [];
  const message =
    'must be before on the links of clients, which may record the status as a definite failure (use a connection fault to lose their replies)';
  return [{ field: `params/errors/${index}/when`, message }];
}
