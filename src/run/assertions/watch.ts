// Collects the assertions of the programs under test (docs/reference/assertions.md). A failed assertion is
// reported like a violated invariant, as an anomaly of `inside`.

import type { Anomaly, CheckResult } from '../../../checkers/checker.ts';
import type { Json } from '../../base/json.ts';
import { clip, count, formatNumber, sanitize } from '../../base/text.ts';
import type { NodeId } from '../../node/types.ts';
import type { Doubt, Reached } from '../../results/run.ts';
import {
  ASSERTION_VARIABLE,
  type RecordAssertion,
} from '../../runtime/observation/assertion-output.ts';
import type { InsideDetails } from '../../system/invariant.ts';
import { type Assertion, parseAssertionLine } from './parse.ts';

/** Bounds the memory for a program that puts unique ids into its assertions' messages. */
const ASSERTIONS_MAX = 10_000;
/**
 * One bug usually fails only a few assertions, and a much longer list makes the report unreadable.
 * Further failures count as dropped, so that accepting the listed ones does not make the run pass.
 */
const FAILURES_MAX = 20;
/** Bounds the stored results, because a program may attach its whole state to an assertion. */
const DETAILS_LENGTH_MAX = 4_096;
/** Keeps a quotation in a summary or warning to about two lines. */
const EXCERPT_LENGTH_MAX = 200;
/** An empty value disables the SDK, and these paths lead to the log. */
const NEEDS_NO_WARNING = /^(|\/dev\/std(out|err))$/;

export class AssertionWatch {
  readonly #isChecked: boolean;
  readonly #reached = new Map<string, boolean>();
  /** The first failure of each assertion, by message. */
  readonly #failures = new Map<string, Anomaly>();
  readonly #drops = new Map<NodeId, { readonly first: string; times: number }>();
  readonly #redirected = new Set<NodeId>();
  readonly #reusing = new Set<NodeId>();

  /** Without `isChecked`, assertions count for coverage only. */
  constructor(isChecked: boolean) {
    this.#isChecked = isChecked;
  }

  readonly record: RecordAssertion = (node, time, { kind, text }) => {
    if (kind === 'dropped') this.#drop(node, text);
    if (kind === 'redirected' && !NEEDS_NO_WARNING.test(text)) this.#redirected.add(node);
    if (kind === 'reused') this.#reusing.add(node);
    if (kind !== 'line') return;
    const line = parseAssertionLine(text);
    if (line.kind === 'assertion') this.#add(node, time, line.assertion);
    if (line.kind === 'malformed') {
      this.#drop(node, `${line.reason}, in ${clip(text, EXCERPT_LENGTH_MAX)}`);
    }
  };

  #add(node: NodeId, time: number, assertion: Assertion): void {
    const { type, message, hit, condition } = assertion;
    if (this.#isChecked && !this.#failures.has(message) && hasFailed(assertion)) {
      if (this.#failures.size < FAILURES_MAX) {
        this.#failures.set(message, anomalyOf(node, time, assertion));
      } else this.#drop(node, `more than ${FAILURES_MAX} different assertions failed`);
    }
    if (type === 'unreachable' || type === 'alwaysOrUnreachable') return;
    const name = `${type}: ${message}`;
    const before = this.#reached.get(name);
    if (before === undefined && this.#reached.size >= ASSERTIONS_MAX) {
      this.#drop(node, `there are more than ${formatNumber(ASSERTIONS_MAX)} different assertions`);
    } else if (before !== true) {
      this.#reached.set(name, hit && (type !== 'sometimes' || condition));
    }
  }

  #drop(node: NodeId, reason: string): void {
    if (!this.#isChecked) return;
    const drops = this.#drops.get(node) ?? { first: sanitize(reason), times: 0 };
    drops.times += 1;
    this.#drops.set(node, drops);
  }

  /** Adds the failures to the result of the invariants, earliest first. */
  addTo(inside: CheckResult | null): CheckResult | null {
    if (this.#failures.size === 0) return inside;
    const timeOf = ({ details }: Anomaly): number => (details as InsideDetails).time;
    const anomalies = [
      ...(inside?.verdict === 'invalid' ? inside.anomalies : []),
      ...this.#failures.values(),
    ].sort((one, other) => timeOf(one) - timeOf(other));
    return { verdict: 'invalid', anomalies, statistics: inside?.statistics ?? {} };
  }

  get reached(): Pick<Reached, 'assertions'> {
    return this.#reached.size === 0 ? {} : { assertions: Object.fromEntries(this.#reached) };
  }

  get doubts(): readonly Doubt[] {
    return [...this.#drops].map(([node, { first, times }]) => ({
      code: 'assertions-dropped',
      text: `assertion output of ${node} was dropped ${count(times, 'time')}: ${first}`,
    }));
  }

  get warning(): string | null {
    if (!this.#isChecked) return null;
    const [redirected, reusing] = [this.#redirected, this.#reusing].map((nodes) =>
      [...nodes].sort().join(', '),
    );
    const warnings = [
      redirected &&
        `${ASSERTION_VARIABLE} is already set for ${redirected}: unset it to check the assertions in that file`,
      reusing &&
        `so many processes of ${reusing} opened the assertion file that later ones may have overwritten each other’s lines: print assertions as log lines instead`,
    ];
    return warnings.filter(Boolean).join('; ') || null;
  }
}

function hasFailed({ type, hit, condition }: Assertion): boolean {
  if (!hit || type === 'sometimes' || type === 'reachable') return false;
  return type === 'unreachable' || !condition;
}

function anomalyOf(node: NodeId, time: number, assertion: Assertion): Anomaly {
  const { type, message, location } = assertion;
  const text = detailsText(assertion.details);
  const hasDetails = text !== 'null' && text !== '{}';
  const summary = [
    `${node} ${type === 'unreachable' ? 'reached' : 'failed'} the ${type} assertion`,
    ...(location === null ? [] : [`at ${location}`]),
    ...(hasDetails ? [`with ${clip(text, EXCERPT_LENGTH_MAX)}`] : []),
  ].join(' ');
  const details: InsideDetails = {
    promise: `${type}: ${message}`,
    source: location,
    time,
    nodes: [node],
    values: hasDetails ? { details: text } : {},
  };
  return { kind: `assertion "${sanitize(message)}"`, summary: sanitize(summary), ops: [], details };
}

function detailsText(details: Json): string {
  try {
    return clip(JSON.stringify(details), DETAILS_LENGTH_MAX);
  } catch {
    return '(nested too deeply)';
  }
}
