// Collects the problems and notes of a Compose project, so that all are reported at once.

import { relative } from 'node:path';
import { InputError, InputErrorList } from '../../../base/errors.ts';
import { count } from '../../../base/text.ts';
import { COMPOSE_NAMES } from '../../find-config.ts';
import { initCommand, type ProjectPaths } from '../draft/init-command.ts';
import { ProjectVariables, type VariableRole } from './secret-variables.ts';

/** Anything that has a position: `compose.yaml:12:5`. */
interface Placed {
  readonly place: string;
}

const PROBLEMS_MAX = 1_000;
const ALWAYS_SET = ['HOME', 'PATH', 'PWD', 'USER'];

export class Findings {
  readonly variables = new ProjectVariables();
  /** For the commands in hints: the config's folder and the Compose files. Null if the config contains the project. */
  location: { readonly root: string; readonly paths: ProjectPaths } | null = null;
  /** By message: an anchor can bring the same problem into several services. */
  readonly #problems = new Map<string, InputError>();
  /** The places of each note. */
  readonly #notes = new Map<string, Set<string>>();
  readonly #refusedServices = new Set<string>();

  readonly #shell: ReadonlySet<string>;

  /** `shell` names the variables that the user has set in the shell. */
  constructor(shell: readonly string[] = []) {
    this.#shell = new Set(shell);
  }

  /**
   * Call this wherever a variable is read. Its value is hidden if it may be a secret. No value is
   * stored, so the user has to supply those of the shell again.
   */
  noteVariable(at: Placed, name: string, value?: string, role: VariableRole = 'unknown'): void {
    if (value === undefined || ALWAYS_SET.includes(name)) return;
    const isFromShell = this.#shell.has(name);
    this.variables.addVariable({ name, value, place: at.place }, role, isFromShell);
    if (isFromShell)
      this.note(at, `${name} comes from the shell; set it again to reproduce this run`);
  }

  note({ place }: Placed, text: string): void {
    this.#notes.set(text, (this.#notes.get(text) ?? new Set<string>()).add(place));
  }

  /** Whether there are so many problems that finding more would only delay the refusal. */
  get isFull(): boolean {
    return this.#problems.size >= PROBLEMS_MAX;
  }

  report(problem: InputError): void {
    this.#problems.set(problem.message, problem);
  }

  /** Reports a service that cannot run in a test. The hint shows how to leave it out. */
  refuse(service: string, { place }: Placed, reason: string): void {
    this.#refusedServices.add(service);
    this.report(new InputError({ message: `${place}: ${service} cannot be isolated: ${reason}` }));
  }

  /** The result of `read`, or undefined if it throws an `InputError`, which is reported. */
  attempt<T>(read: () => T): T | undefined {
    try {
      return read();
    } catch (error) {
      if (!(error instanceof InputError)) throw error;
      this.report(error);
      return undefined;
    }
  }

  /** Like `flatMap`, but an item with a problem is reported and skipped. */
  each<T, R>(items: readonly T[], read: (item: T) => readonly R[]): readonly R[] {
    return items.flatMap((item) => this.attempt(() => read(item)) ?? []);
  }

  get notes(): readonly string[] {
    return [...this.#notes].map(([text, [place, ...others]]) => {
      const more = others.length === 0 ? '' : ` (and at ${count(others.length, 'more place')})`;
      return `${place}: ${text}${more}`;
    });
  }

  /** Throws one `InputError` for all problems. `without` are the services already left out. */
  throwProblems(without: readonly string[]): void {
    if (this.#problems.size === 0) return;
    const { compare } = new Intl.Collator('en', { numeric: true });
    const problems = [...this.#problems.values()].sort((a, b) => compare(a.message, b.message));
    const hint = this.#refusedServices.size === 0 ? undefined : this.#leaveOutHint(without);
    if (problems.length === 1 && hint === undefined) throw problems[0];
    throw new InputErrorList(problems, hint);
  }

  #leaveOutHint(without: readonly string[]): string {
    const { root = '', paths = [] } = this.location ?? {};
    const isDefault = typeof paths === 'string' && COMPOSE_NAMES.includes(relative(root, paths));
    const init = initCommand(root, isDefault ? [] : paths);
    const names = [...without, ...this.#refusedServices];
    const field = `"without: [${names.join(', ')}]"`;
    return `to test the other services, run "${init} --without ${names.join(',')}", or add ${field} to the system in ordeal.yaml`;
  }
}
