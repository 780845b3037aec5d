// Puts a guard around each function of a user-defined workload, its generators and its checkers.

import type { Checker } from '../../../checkers/checker.ts';
import { takeClassifier, withClassifier } from '../../../checkers/diagnosis/classifier.ts';
import type { Workload } from '../../../workloads/workload.ts';
import type { Generator, GeneratorContext } from '../../generator/generator.ts';
import type { Guard } from './guard.ts';

/** The workload must match `workloadSchema`. */
export function guardWorkload(workload: Workload, guard: Guard): Workload {
  const operations = Object.entries(workload.operations).map(([f, operation]) => {
    const { fits } = operation;
    const fitting = guard.at(f, 'fits');
    if (fits === undefined) return [f, operation];
    return [f, { ...operation, fits: (value: never) => fitting.call(() => fits(value)) }];
  });
  return {
    ...workload,
    summary: workload.summary ?? 'a user-defined workload',
    operations: Object.fromEntries(operations),
    create(options) {
      const run = guard.at('create').call(() => workload.create(options), 'workloadRun');
      const { final } = run;
      const ending = guard.at('final');
      return {
        ...run,
        generator: guardGenerator(run.generator, guard.at('generator')),
        final: final && (() => guardGenerator(ending.call(final, 'generator'), ending)),
        checkers: run.checkers.map((checker) => guardChecker(checker, guard.at(checker.name))),
      };
    },
  };
}

function guardGenerator(first: Generator, guard: Guard): Generator {
  const [stepping, updating] = [guard.at('next'), guard.at('update')];
  const guarded = (generator: Generator): Generator => ({
    next(context) {
      const step = stepping.call(() => generator.next(context), 'step');
      if (step.kind === 'done') return step;
      if (step.kind === 'op' && !isFree(step.op.process, context)) {
        throw stepping.wrongResult(`op.process: expected a free process, got ${step.op.process}`);
      }
      const rest = guarded(step.rest);
      return step.kind === 'op' ? { ...step, op: stepping.json(step.op), rest } : { ...step, rest };
    },
    update: (context, event) =>
      guarded(updating.call(() => generator.update(context, event), 'generator')),
  });
  return guarded(first);
}

function isFree(process: number, { free, processes }: GeneratorContext): boolean {
  return free.some((thread) => processes[thread] === process);
}

/** An error in `check` makes the run `unknown`. */
function guardChecker(checker: Checker, guard: Guard): Checker {
  const { name, promise = null, online } = checker;
  const [checking, watching] = [guard.at('check'), guard.at('online')];
  return {
    ...checker,
    name,
    promise,
    async check(history, budget) {
      try {
        const result = checking.check(await checker.check(history, budget), 'check');
        const [copy, classifier] = [checking.json(result), takeClassifier(result)];
        return classifier ? withClassifier(copy, classifier) : copy;
      } catch (error) {
        throw checking.thrown(error);
      }
    },
    ...(online && {
      online() {
        const check = watching.call(() => online.call(checker), 'online');
        return {
          push: (op) => watching.call(() => check.push(op), 'violation'),
          advance: (time) => watching.call(() => check.advance(time), 'violation'),
        };
      },
    }),
  };
}
