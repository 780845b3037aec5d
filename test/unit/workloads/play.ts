// Plays a workload against a client in memory, in made-up time: operations overlap, some fail, and
// of some nobody hears again, whether they happened or not.

import type { Json } from '../../../src/base/json.ts';
import { createRandom } from '../../../src/base/random.ts';
import type { GeneratedOp, Generator } from '../../../src/generator/generator.ts';
import { limit } from '../../../src/generator/limit.ts';
import { andThen } from '../../../src/generator/phases.ts';
import { type Answer, simulate } from '../../../src/generator/simulate.ts';
import type { History } from '../../../src/history/types.ts';
import { runCheckers } from '../../../src/run/judging/run-checkers.ts';
import { judgeRun } from '../../../src/run/judging/verdict.ts';
import { type Call, isOutcome } from '../../../src/system/outcome.ts';
import type { WorkloadClients } from '../../../workloads/client-types.ts';
import { findWorkload } from '../../../workloads/index.ts';
import {
  NOT_OFFERED,
  type OperationShape,
  type Workload,
  type WorkloadRun,
} from '../../../workloads/workload.ts';

const OPERATIONS = 1_500;
const CONCURRENCY = 8;
/** Of 100 operations so many fail, and of so many nobody hears again. */
const FAILURES = 5;
const SILENCES = 3;

export interface Played {
  readonly history: History;
  readonly verdict: 'valid' | 'invalid' | 'unknown';
  /** Kinds of anomalies, each once. */
  readonly kinds: readonly string[];
}

/** The verdict, and what broke. */
export const told = ({ verdict, kinds }: Played): readonly string[] => [verdict, ...kinds];

/** True once in so many times, and never the first time. */
export function oneIn(times: number): () => boolean {
  let turn = 0;
  return () => ++turn % times === 0;
}

/** What a client's functions do at once, without waiting. */
type Functions = Readonly<Record<string, (...words: never[]) => unknown>>;

export async function play<Name extends keyof WorkloadClients>(
  name: Name,
  client: WorkloadClients[Name],
  seed = 1,
): Promise<Played> {
  const workload = findWorkload(name) as Workload;
  const random = createRandom(seed);
  const run = workload.create({
    random: random.fork('workload'),
    concurrency: CONCURRENCY,
    keys: 3,
    operationsPerKeyMax: 60,
    systemOptions: {},
  });
  const faults = random.fork('faults');
  const answer = (op: GeneratedOp): Answer => {
    const shape = workload.operations[op.f] as OperationShape;
    const latencyNs = Math.round(1e6 * (0.1 + faults.exponential(3)));
    const luck = faults.int(100);
    if (luck < FAILURES) return { type: 'fail', latencyNs };
    const isSilent = luck < FAILURES + SILENCES;
    if (isSilent && faults.chance(1, 2)) return { type: lostType(shape), latencyNs };
    const done = perform(client as Functions, shape, op);
    return isSilent ? { type: lostType(shape), latencyNs } : { ...done, latencyNs };
  };
  const generator = andThen(limit(OPERATIONS, run.generator), new Final(run));
  const history = simulate(generator, { concurrency: CONCURRENCY, answer });
  const budget = { timeMsMax: 60_000, memoryBytesMax: 1e9, now: () => performance.now() };
  const results = await runCheckers(run.checkers, history, budget);
  const { verdict } = judgeRun(results, []);
  const anomalies = Object.values(results).flatMap((result) =>
    result.verdict === 'invalid' ? result.anomalies : [],
  );
  return { history, verdict, kinds: [...new Set(anomalies.map(({ kind }) => kind))] };
}

/** What has no effect is over when nobody heard of it. */
function lostType({ idempotent }: OperationShape): 'fail' | 'info' {
  return idempotent === true ? 'fail' : 'info';
}

function perform(
  client: Functions,
  shape: OperationShape,
  { f, key, value, process }: GeneratedOp,
): Omit<Answer, 'latencyNs'> {
  const call: Call = { signal: new AbortController().signal, timeoutMs: 1_000, process };
  const words = [...(shape.key ? [key] : []), ...(shape.takes === null ? [] : [value]), call];
  const action = client[f];
  if (action === undefined) return { type: 'fail', error: { code: NOT_OFFERED, text: '' } };
  const answer = action(...(words as never[]));
  if (isOutcome(answer) && answer.type !== 'ok') return { type: answer.type, error: answer.error };
  const given = isOutcome(answer) && answer.type === 'ok' ? answer.value : answer;
  return shape.gives === null ? { type: 'ok' } : { type: 'ok', value: given as Json };
}

/** The final phase, which is made when it begins: it depends on what was asked until then. */
class Final implements Generator {
  readonly #run: WorkloadRun;

  constructor(run: WorkloadRun) {
    this.#run = run;
  }

  next(context: Parameters<Generator['next']>[0]): ReturnType<Generator['next']> {
    return this.#run.final?.().next(context) ?? { kind: 'done' };
  }

  update(): Generator {
    return this;
  }
}
