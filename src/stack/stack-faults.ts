// Injects and heals a test's faults through the controller. Whatever would make a run inconclusive
// becomes an error here.

import type { Fault } from '../../nemeses/fault-types.ts';
import { nemesisOf } from '../../nemeses/index.ts';
import { InterruptedError } from '../base/errors.ts';
import type { FaultController } from '../faults/controller.ts';
import { healingOrderOf } from '../faults/vocabulary/nemesis.ts';
import type { Doubt } from '../results/run.ts';
import type { LiveRun } from '../run/live/live-run.ts';
import { stoppedBy } from '../run/recovery/crashes.ts';
import type { PreparedRun } from '../run/stages/prepare.ts';
import { defaultLimitMs } from '../run/stages/recover.ts';
import type { LinkActivity } from '../runtime/abilities/links.ts';
import type { Evidence, PlannedFault } from '../runtime/faults.ts';
import { doubtControl } from '../verdict/untested/faults.ts';
import { StackError } from './errors.ts';
import { checkPrepared } from './preparation.ts';
import { readFault } from './read-fault.ts';
import { awaitReady, type ReadinessParts } from './readiness.ts';
import type { Services } from './services.ts';
import { unlessUnused } from './unused-links.ts';

export class StackFaults {
  readonly #run: PreparedRun;
  readonly #parts: ReadinessParts;
  readonly #plan: PlannedFault[] = [];
  readonly #active = new Set<PlannedFault>();
  readonly #healings = new Map<PlannedFault, Promise<Evidence>>();
  readonly #activityBefore = new Map<PlannedFault, readonly LinkActivity[]>();
  readonly #injections: Promise<void>[] = [];
  readonly #reported = new Set<string>();

  constructor(run: PreparedRun, live: LiveRun, controller: FaultController, services: Services) {
    this.#run = run;
    const limitMs = run.dependencies.system.recovery?.withinMs ?? defaultLimitMs(live);
    this.#parts = {
      run,
      live,
      controller,
      services,
      limitMs,
      hasActiveFaults: () => this.#active.size > 0,
    };
  }

  async inject(given: Fault): Promise<PlannedFault> {
    const { spec, dependencies } = this.#run;
    const fault = readFault(given, this.#plan, { ...spec, system: dependencies.system });
    checkPrepared(fault, this.#plan, this.#run);
    this.#plan.push(fault);
    this.#active.add(fault);
    const injection = this.#inject(fault);
    this.#injections.push(injection);
    await injection;
    return fault;
  }

  async #inject(fault: PlannedFault): Promise<void> {
    const { live, controller, limitMs } = this.#parts;
    // A procedure may restart every node twice.
    const limit = AbortSignal.timeout(2 * limitMs * live.cluster.nodes.length);
    try {
      this.#activityBefore.set(fault, await this.#activity());
      await controller.inject(fault, AbortSignal.any([live.signals.work, limit]));
      throwProblems(this.unreported(controller.problemsOf(fault.id)));
    } catch (error) {
      await controller.heal(fault.id).finally(() => this.#active.delete(fault));
      throw error;
    }
    if (nemesisOf(fault.kind).procedure !== undefined) await this.heal(fault);
  }

  async #activity(): Promise<readonly LinkActivity[]> {
    return (await this.#parts.live.cluster.links?.activity?.()) ?? [];
  }

  isHealed(fault: PlannedFault): boolean {
    return this.#healings.has(fault);
  }

  heal(fault: PlannedFault): Promise<Evidence> {
    const healing = this.#healings.get(fault) ?? this.#heal(fault);
    this.#healings.set(fault, healing);
    return healing;
  }

  async #heal(fault: PlannedFault): Promise<Evidence> {
    const { live, controller } = this.#parts;
    const name = `fault ${fault.id} (${fault.kind})`;
    await controller.heal(fault.id).finally(() => this.#active.delete(fault));
    const record = controller.records.find(({ id }) => id === fault.id);
    if (record === undefined) throw new StackError({ message: `${name} was not injected` });
    // Health checks may use the links too, so this comes first.
    const before = this.#activityBefore.get(fault) ?? [];
    const evidence = unlessUnused(record, before, await this.#activity());
    const unready = await awaitReady(this.#parts, stoppedBy(record.resolved));
    const problems = this.unreported([...controller.problemsOf(fault.id), ...live.failures.doubts]);
    throwProblems(unready === null ? problems : [...problems, `${name}: ${unready}`]);
    if (live.signals.run.aborted)
      throw new InterruptedError({ message: `${name}: the stack was aborted` });
    if (evidence.effective || (evidence.missed && fault.mayMiss)) return evidence;
    throw new StackError({
      message: `${name} had no effect: ${evidence.summary}`,
      ...(evidence.missed && { hint: 'use its targets before you heal it, or set mayMiss: true' }),
    });
  }

  /** Heals the faults that the test left active, and returns their errors. */
  async finish(): Promise<readonly unknown[]> {
    const { controller } = this.#parts;
    await Promise.allSettled([...this.#injections, ...this.#healings.values()]);
    const errors: unknown[] = [];
    // Nodes come first, because other faults can be measured only on running nodes.
    const rank = (fault: PlannedFault): number =>
      ['first', undefined, 'last'].indexOf(healingOrderOf(nemesisOf(fault.kind), fault));
    for (const fault of [...this.#active].sort((a, b) => rank(a) - rank(b))) {
      await this.heal(fault).catch((error) => errors.push(error));
    }
    this.#run.doubts.push(...doubtControl(controller.problems));
    return errors;
  }

  /** Returns each text only once, so that one problem fails one test. */
  unreported(problems: readonly Pick<Doubt, 'text'>[]): readonly string[] {
    const texts = problems.map(({ text }) => text).filter((text) => !this.#reported.has(text));
    for (const text of texts) this.#reported.add(text);
    return texts;
  }
}

export function throwProblems(problems: readonly string[]): void {
  if (problems.length > 0) throw new StackError({ message: problems.join('\n') });
}
