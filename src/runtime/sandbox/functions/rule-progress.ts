// Records how far one rule has been applied to a node's processes.

import type { TraceRule, TraceStatus } from '../../abilities/functions.ts';
import { LIMITS } from './problems.ts';
import { RepeatedHolds } from './repeated-holds.ts';
import type { FilePlan, TracedFile } from './traced-file.ts';
import type { SiteHit } from './tracer-process.ts';

export class RuleProgress {
  /** By pid, or null for the whole node. */
  readonly limits = new Map<number | null, string>();
  readonly repeats = new RepeatedHolds();
  readonly #rule: TraceRule;
  readonly #plans = new Map<TracedFile, FilePlan>();
  readonly #requested = new Map<number, readonly TracedFile[]>();
  readonly #armed = new Set<TracedFile>();

  constructor(rule: TraceRule) {
    this.#rule = rule;
  }

  covers(pid: number, files: readonly TracedFile[]): boolean {
    return files.every((file) => this.#requested.get(pid)?.includes(file));
  }

  /** Returns the tracer's lines. A file's sites are sent once, so that a reached one stays removed. */
  request(pid: number, files: readonly TracedFile[]): readonly string[] {
    this.#requested.set(pid, files);
    const lines: string[] = [];
    for (const file of files.filter((each) => !this.#plans.has(each))) {
      const plan = file.plan(this.#rule);
      this.#plans.set(file, plan);
      lines.push(plan.line);
    }
    return [...lines, `attach ${pid}`];
  }

  noteHit(hit: SiteHit, nowMs: number): void {
    for (const [{ id }, { repeating }] of this.#plans)
      if (id === hit.file && repeating?.has(hit.fileOffset)) this.repeats.note(hit, nowMs);
  }

  markArmed(pid: number): void {
    for (const file of this.#requested.get(pid) ?? []) this.#armed.add(file);
  }

  forget(pid: number): void {
    this.#requested.delete(pid);
  }

  /** `withoutServer` is the limit if no process was found. */
  status(withoutServer: string): TraceStatus {
    const hasProgram = this.#plans.size > 0;
    const found = new Set([...this.#plans.values()].flatMap((plan) => plan.found));
    const desired = this.#rule.type === 'delay' && hasProgram ? this.#rule.functions : [];
    const limits = new Set(this.limits.values());
    const omitted = [...this.#armed].reduce((sum, { program }) => sum + program.omitted, 0);
    if (this.#rule.type === 'observe' && omitted > 0) {
      limits.add(`the ${omitted} smallest functions are not observed; delay them by name`);
    }
    if (limits.size === 0 && this.#armed.size === 0) {
      limits.add(hasProgram ? LIMITS.unresponsive : withoutServer);
    }
    return {
      functions: [...this.#armed].reduce(
        (sum, file) => sum + (this.#plans.get(file)?.functions ?? 0),
        0,
      ),
      unknown: desired.map(({ name }) => name).filter((name) => !found.has(name)),
      ...(limits.size > 0 && { limit: [...limits].join('; ') }),
    };
  }
}
