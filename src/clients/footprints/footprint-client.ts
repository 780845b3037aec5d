// The client of a footprint sweep. It prepares a request once, and can then send it several times.

import { isServed } from '../../../checkers/footprints/episodes.ts';
import {
  PREPARE,
  READ_FOOTPRINT,
  type Reading,
  type ReadingRequest,
  type Response,
  type WrittenCall,
} from '../../../checkers/footprints/reading.ts';
import type { JsonObject } from '../../base/json.ts';
import type { ClientLinks } from '../../config/definition.ts';
import type { ReadAction } from '../../config/rules/read-actions.ts';
import { type Call, fail, info, type Outcome, ok } from '../../system/outcome.ts';
import type { ChangeReader, ChangeSource, ChangeWatch } from '../changes/types.ts';
import { Cookies } from '../http/cookies.ts';
import { outcomeOf } from '../rules/perform-action.ts';
import type { RunState, User } from '../rules/run-state.ts';
import { Flow } from '../steps/flow.ts';
import type { Step, StepResult } from '../steps/step.ts';
import type { Scope } from '../template.ts';
import { type AcceptedRequest, AcceptedWork } from './accepted-work.ts';
import { FactMaker } from './fact-maker.ts';
import { entriesOf } from './numbers.ts';
import { changedFields, type View, viewOf } from './views.ts';

/** A trial outlasts only a few other requests. */
const PREPARED_MAX = 50;
/** A read that hangs must end before its reading does. */
const READ_MS = 10_000;

interface Prepared extends AcceptedRequest {
  readonly scope: Scope;
  readonly cookies: Cookies;
  /** Those that no reading has reported. */
  readonly responses: Response[];
  /** The action's reads before its request. */
  views?: ReadonlyMap<string, View>;
}

/** All clients of a run share one, and its login, because a retry or a twin comes from the same user. */
export class FootprintClient {
  readonly #actions: readonly ReadAction[];
  readonly #state: RunState;
  readonly #reader: ChangeReader;
  readonly #facts = new FactMaker();
  readonly #accepted = new AcceptedWork();
  readonly #prepared = new Map<string, Prepared>();
  /** The actions that have succeeded without a server error. */
  readonly #served = new Set<string>();
  #user: User | null = null;
  #watched: { readonly id: string; readonly watch: ChangeWatch } | null = null;

  constructor(
    actions: readonly ReadAction[],
    source: ChangeSource,
    state: RunState,
    { run }: ClientLinks,
  ) {
    this.#actions = actions;
    this.#state = state;
    this.#reader = source.open();
    run.signal.addEventListener('abort', () => this.#reader.close(), { once: true });
  }

  /** The operations of one client. */
  operations(links: ClientLinks): object {
    const named = (name: string): ReadAction =>
      this.#actions.find(({ load }) => load.name === name) as ReadAction;
    return {
      ...Object.fromEntries(
        this.#actions.map((action) => [
          action.load.name,
          (values: JsonObject, call: Call) => this.#send(action, values, links, call),
        ]),
      ),
      [PREPARE]: async (name: string, values: JsonObject, call: Call): Promise<Outcome> => {
        const prepared = await this.#prepare(named(name), values, links, call);
        if ('type' in prepared) return prepared;
        this.#prepared.set(String(values['id']), prepared);
        if (this.#prepared.size > PREPARED_MAX)
          this.#prepared.delete(this.#prepared.keys().next().value as string);
        return ok();
      },
      [READ_FOOTPRINT]: async (
        name: string,
        request: ReadingRequest,
        call: Call,
      ): Promise<Reading> => ({
        ...request,
        ...(await this.#read(named(name), request, links, call)),
      }),
    };
  }

  #userOf({ home, run }: ClientLinks, { timeoutMs }: Call): User {
    this.#state.start(timeoutMs, run.signal);
    this.#user ??= this.#state.take(home);
    return this.#user;
  }

  #flow({ scope, cookies }: Prepared, links: ClientLinks, call: Call, limitMs?: number): Flow {
    const { inspect } = links;
    const { signal, timeoutMs } = call;
    const { session } = this.#userOf(links, call);
    const limit = limitMs ? { timeoutMs: limitMs } : ({ timeoutMs, isTimed: true } as const);
    return new Flow({ links, inspect, scope, cookies, session, signal, ...limit });
  }

  /** Returns the outcome of a step that did not succeed. */
  async #prepare(
    { load, steps }: ReadAction,
    values: JsonObject,
    links: ClientLinks,
    call: Call,
  ): Promise<Prepared | Outcome> {
    const state = this.#state;
    const round = load.renewal && state.capturesOf(load.renewal.action, values['round']);
    if (load.renewal?.isRefill === false && round === undefined)
      return fail('not-sent', `its renewal ${load.renewal.action} was not acknowledged`);
    const scope = {
      process: links.process,
      client: this.#userOf(links, call).client,
      ...state.scope,
      ...round,
      ...values,
    };
    const fresh: Prepared = { scope, cookies: new Cookies(), responses: [] };
    this.#watched = null;
    if (steps.length === 1) return fresh;
    const flow = this.#flow(fresh, links, call);
    const result = await flow.run(steps.slice(0, -1));
    return result.kind === 'ok'
      ? { ...fresh, scope: { ...scope, ...flow.captures } }
      : outcomeOf(steps, result);
  }

  /** Performs the whole action unless it has been prepared. */
  async #send(
    action: ReadAction,
    values: JsonObject,
    links: ClientLinks,
    call: Call,
  ): Promise<Outcome> {
    const { load, steps } = action;
    const id = String(values['id']);
    if (this.#watched?.id !== id) this.#watched = null;
    const prepared = this.#prepared.get(id) ?? (await this.#prepare(action, values, links, call));
    if ('type' in prepared) return prepared;
    const flow = this.#flow(prepared, links, call);
    const result = await flow.run(steps.slice(-1));
    prepared.responses.push(this.#facts.ofResult(result, id));
    const { status = 0 } = result.reply?.http ?? {};
    if (status === 202) await this.#accepted.follow(load.name, prepared, call.signal);
    if (result.kind !== 'ok') return outcomeOf(steps, result);
    // A step's `ok` may list a server error, but an action that worked before has then not recovered.
    if (status < 500) this.#served.add(load.name);
    else if (this.#served.has(load.name)) return info(result.code, result.text);
    this.#state.beginRound(load.name, values['id'], { ...prepared.scope, ...flow.captures });
    return ok();
  }

  async #watch(
    { load }: ReadAction,
    id: string,
    writes: readonly WrittenCall[],
    links: ClientLinks,
    { signal }: Call,
  ): Promise<ChangeWatch> {
    await this.#accepted.settle(signal);
    const prepared = this.#prepared.get(id) as Prepared;
    const cluster = await links.inspect(signal);
    const watch = await this.#reader.watch(cluster, writes, signal);
    prepared.isCompared = writes.length > 0;
    // Until its tables are known, a request may store its job in any table.
    const needsAll = !prepared.isCompared && this.#accepted.actions.has(load.name);
    const stored = needsAll ? await this.#reader.watchAll(cluster, signal) : watch;
    prepared.hasStored = async (later) =>
      this.#watched?.id === id &&
      Object.keys(this.#facts.ofChanges(await stored.changes(later), id)).length > 0;
    return watch;
  }

  async #read(
    action: ReadAction,
    { episode: id, stage, writes = [], readsFirst }: ReadingRequest,
    links: ClientLinks,
    call: Call,
  ): Promise<Partial<Reading>> {
    const { signal } = call;
    const prepared = this.#prepared.get(id);
    if (prepared === undefined) throw new Error('the request is not prepared');
    if (stage === 'end') return {};
    if (stage === 'reads') return this.#readBack(action, prepared, links, call);
    if (stage === 'begin') {
      prepared.views = viewsOf(
        await this.#performAll(readsFirst ? action.reads : [], prepared, links, call),
      );
      const watch = await this.#watch(action, id, writes, links, call);
      this.#watched = { id, watch };
      return {
        request: (action.steps.at(-1) as Step).label,
        isRead: isRead(action),
        readsFirst: readsFirst === true && action.reads.length > 0,
        ignored: watch.ignored,
      };
    }
    const responses = prepared.responses.splice(0);
    if (this.#watched?.id !== id) return { responses };
    const { watch } = this.#watched;
    const changes = await watch.changes(signal);
    return {
      responses,
      facts: this.#facts.ofChanges(changes, id),
      entries: entriesOf(changes),
      steps: this.#facts.stepsOf(changes),
      ...(watch.obstacle !== null && { obstacle: watch.obstacle }),
    };
  }

  /** An action that is a single `get` serves as a read of all others. */
  async #readBack(
    { reads }: ReadAction,
    prepared: Prepared,
    links: ClientLinks,
    call: Call,
  ): Promise<Partial<Reading>> {
    const common = this.#actions
      .filter((each) => isRead(each) && each.steps.length === 1)
      .flatMap(({ steps }) => steps)
      .filter(({ uses }) => uses.every((name) => name in prepared.scope));
    const results = await this.#performAll([...reads, ...common], prepared, links, call);
    const id = String(prepared.scope['id']);
    const changed = [...viewsOf(results)].flatMap(([name, after]) => {
      const before = prepared.views?.get(name);
      if (before === undefined) return [];
      return [[name, changedFields(before, after).map((path) => this.#facts.numberOf(path, id))]];
    });
    return {
      statuses: Object.fromEntries([...results].map(([name, result]) => [name, statusOf(result)])),
      changed: Object.fromEntries(changed),
    };
  }

  async #performAll(
    reads: readonly Step[],
    prepared: Prepared,
    links: ClientLinks,
    call: Call,
  ): Promise<ReadonlyMap<string, StepResult>> {
    const results = new Map<string, StepResult>();
    for (const [index, step] of reads.entries()) {
      const name = results.has(step.label) ? `${step.label} (read ${index + 1})` : step.label;
      results.set(name, await this.#flow(prepared, links, call, READ_MS).perform(step));
    }
    return results;
  }
}

function statusOf({ reply }: StepResult): number {
  return reply?.http?.status ?? 0;
}

function viewsOf(results: ReadonlyMap<string, StepResult>): ReadonlyMap<string, View> {
  const served = [...results].filter(([, result]) => isServed(statusOf(result)));
  return new Map(served.map(([name, result]) => [name, viewOf(result)]));
}

function isRead({ steps }: ReadAction): boolean {
  return steps.every(({ at }) => at.isMap && at.field('get') !== null);
}
