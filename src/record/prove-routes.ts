// Chooses for each recorded route an action that can be repeated, alone and among the others.

import type { ActionDefinition } from '../config/rules/definition.ts';
import type { SkippedWrite, UntestedWrite } from '../sweep/types.ts';
import { type Call, tableOf } from './actions/call.ts';
import { type Draft, obstacleOf, sequenceOf } from './actions/draft.ts';
import type { DraftRoute, Recording } from './actions/index.ts';
import { inOtherTests } from './actions/other-tests.ts';
import { withReads } from './actions/own-test.ts';
import { endsSession, isLogin } from './actions/purpose.ts';
import { requestOf } from './actions/routes.ts';
import type { SeenWrite } from './exchange.ts';
import type { Actions } from './recorded-config.ts';
import {
  type FailedReplay,
  Grade,
  isBetter,
  type ProvingStack,
  type Replay,
  Replayer,
} from './replayer.ts';
import { failureText, type Role, roleOf, unsweptWrites } from './route-role.ts';
import { searchAction } from './search-action.ts';

export interface ProvenRoutes {
  readonly actions: Actions;
  readonly untested: readonly UntestedWrite[];
  readonly skipped: readonly SkippedWrite[];
  readonly failed: readonly FailedReplay[];
}

export interface Proving {
  progress(text: string): void;
  /** The time that is left for finding actions. */
  remainingMs(): number;
}

/**
 * Of a route's requests, those with the most writes are compared, and the best of these are tried.
 * Comparing needs only a draft, but each try needs its own replays, so far fewer are tried.
 */
const REQUESTS_MAX = { compared: 24, tried: 3 };
/** A route must leave time for the others. Finding an action deserves more of it than improving one. */
const ROUTE_SHARE = { finding: 1 / 2, improving: 1 / 4 };

export function untestedWrite(name: string, request: string, reason: string): UntestedWrite {
  return {
    signature: `footprints/untested:${name}`,
    request,
    text: `${request} was not tested: ${reason}`,
  };
}

export async function proveRoutes(
  recording: Recording,
  stack: ProvingStack,
  proving: Proving,
): Promise<ProvenRoutes> {
  const { routes } = recording;
  const prover = new Prover(new Replayer(recording, stack), proving);
  for (const [index, route] of routes.entries()) {
    if (proving.remainingMs() > 0)
      proving.progress(`route ${index + 1} of ${routes.length}: ${route.request}`);
    await prover.choose(route);
  }
  return prover.finish();
}

class Prover {
  /** The best replay of each route, or the reason why there is none. */
  readonly #results = new Map<DraftRoute, Replay | string>();
  readonly #needs = new Map<Call, readonly Call[]>();
  readonly #replayer: Replayer;
  readonly #proving: Proving;
  #choices: Draft['choices'] = {};
  /** An action that has worked, and so shows whether the stack still does. */
  #control: ActionDefinition | undefined;

  constructor(replayer: Replayer, proving: Proving) {
    this.#replayer = replayer;
    this.#proving = proving;
  }

  async choose(route: DraftRoute): Promise<void> {
    const { remainingMs } = this.#proving;
    const replayer = this.#replayer;
    const isOfNextRequest = (write: SeenWrite): boolean =>
      write.isLate === true &&
      replayer.evidence.isAttributed(write) &&
      !replayer.stack.detached.has(write.key);
    if (route.isRead && route.writes.every(isOfNextRequest)) return;
    const availableMs = remainingMs();
    for (const call of route.calls) this.#needs.delete(call);
    const drafts =
      availableMs > 0
        ? this.#draftsOf(route)
        : 'the time for replays ended before its turn; raise --budget';
    if (typeof drafts === 'string') return void this.#results.set(route, drafts);
    const writes = replayer.recording.routes
      .filter((each) => !(this.#results.get(each) as Replay | undefined)?.failure)
      .flatMap(({ calls }) => calls)
      .filter((call) => call.succeeded && (call.isWrite || replayer.expectedOf(call).length > 0))
      .sort((a, b) => a.index - b.index);
    const isOver = ({ failure }: Replay): boolean =>
      remainingMs() < availableMs * (1 - ROUTE_SHARE[failure ? 'finding' : 'improving']);
    const repair = (replay: Replay): Promise<boolean> => this.#repair(replay);
    let best: Replay | undefined;
    for (const draft of drafts) {
      const replay = await searchAction(draft, { replayer, route, writes, isOver, repair });
      if (best === undefined || isBetter(replay, best)) best = replay;
      this.#results.set(route, best);
      const isLasting = best.grade === Grade.changesRows && best.drained.length === 0;
      if (isLasting || isOver(best) || roleOf(route, best, replayer).kind === 'read') break;
    }
    if (best?.failure !== null) return void (await this.#repair());
    this.#needs.set(best.draft.target, best.draft.kept);
    this.#choices = best.draft.choices;
    if (route.isRead) return;
    this.#control = best.action;
    if (best.grade === Grade.repeats && this.#roleOf(route).kind !== 'read')
      await this.#tryOtherTests(route, best);
  }

  async #tryOtherTests(route: DraftRoute, { draft }: Replay): Promise<void> {
    const replayer = this.#replayer;
    const { routes, bookkeeping } = replayer.recording;
    const tables = replayer.evidence
      .writesOf(route)
      .filter(({ key }) => !bookkeeping.some((each) => each.key === key))
      .map(({ name }) => tableOf(name));
    for (const other of inOtherTests(draft, routes, tables)) {
      if (this.#proving.remainingMs() <= 0) return;
      const replay = await replayer.replay(route, other, ({ grade }) => grade < Grade.changesRows);
      if (replay.grade === Grade.changesRows) return void this.#results.set(route, replay);
      await this.#repair();
    }
  }

  /** The request with the most writes comes first, then one whose effect the test reads. */
  #draftsOf({ calls }: DraftRoute): readonly Draft[] | string {
    if (calls[0]?.verb === 'WEBSOCKET')
      return 'Ordeal cannot replay the messages that its clients sent';
    const writesOf = (call: Call): number => this.#replayer.expectedOf(call).length;
    const needs = new Map(this.#needs);
    const all = calls
      .filter(({ succeeded }) => succeeded)
      .sort((a, b) => writesOf(b) - writesOf(a))
      .slice(0, REQUESTS_MAX.compared)
      .map((target): Draft => ({ target, kept: [], needs, choices: this.#choices }));
    const isRead = ({ index }: Call): number =>
      Number(this.#replayer.recording.calls[index + 1]?.isWrite === false);
    const ranked = all
      .filter((draft) => !obstacleOf(draft))
      .sort(
        (a, b) =>
          writesOf(b.target) - writesOf(a.target) ||
          isRead(b.target) - isRead(a.target) ||
          sequenceOf(a).length - sequenceOf(b).length,
      );
    const shapes = ranked.map((draft) =>
      String([sequenceOf(draft).map(requestOf), draft.target.slots.map(({ key }) => key)]),
    );
    const distinct = ranked.filter((_, index) => shapes.indexOf(shapes[index] ?? '') === index);
    if (ranked.length > 0)
      return [...new Set([...distinct, ...ranked])].slice(0, REQUESTS_MAX.tried);
    const statuses = new Set(calls.map(({ exchange }) => exchange.status || 'none'));
    return (
      (all[0] && obstacleOf(all[0])) ??
      `it never succeeded in the tests (status: ${[...statuses].sort().join(', ')})`
    );
  }

  /** A replay may have changed a password or deleted a user that the other routes need. */
  async #repair(replay?: Replay): Promise<boolean> {
    const { stack } = this.#replayer;
    const control = this.#control;
    const isBroken =
      replay?.failure?.status === 401 ||
      (control !== undefined && (await stack.attempt(control)).failure !== null);
    if (isBroken) await stack.discard();
    return isBroken;
  }

  #roleOf(route: DraftRoute): Role {
    return roleOf(route, this.#results.get(route) ?? '', this.#replayer);
  }

  /** On a fresh stack, the reverse order reveals an action that used the data of earlier replays. */
  async #checkOrder(): Promise<Actions> {
    const { recording, stack } = this.#replayer;
    const writing = new Set(
      recording.routes.flatMap((route) => (this.#roleOf(route).kind === 'read' ? [] : route.calls)),
    );
    const isRead = (call: Call): boolean =>
      !writing.has(call) && !isLogin(call) && !endsSession(call);
    const swept = recording.routes.filter((route) => this.#roleOf(route).kind === 'swept');
    const actions = new Map<DraftRoute, ActionDefinition>();
    const changed = new Set<DraftRoute>();
    const confirm = async (route: DraftRoute, isFinal: boolean): Promise<boolean> => {
      const role = this.#roleOf(route);
      if (role.kind !== 'swept') return false;
      const draft = withReads(role.replay.draft, recording.calls, isRead, isFinal ? 0 : undefined);
      const { grade, action, missing } = await this.#replayer.replay(route, draft, () => true);
      if (isFinal || action.steps?.length !== role.replay.action.steps?.length) changed.add(route);
      const isComplete = isFinal || missing.length <= role.replay.missing.length;
      if (grade < role.replay.grade || !isComplete) return false;
      actions.set(route, action);
      this.#results.set(route, { ...role.replay, missing });
      return true;
    };
    if (swept.length === 0) return {};
    this.#proving.progress('checking that the routes work in another order');
    await stack.discard();
    for (const route of swept.toReversed()) {
      if (await confirm(route, false)) continue;
      this.#control = [...actions.values()].at(-1);
      await this.choose(route);
      if (!(await confirm(route, true)) && this.#roleOf(route).kind === 'swept')
        this.#results.set(route, 'only some of its replays have the recorded effect');
    }
    for (const [route, { reads, ...action }] of [...actions].reverse()) {
      // The others have already worked in recorded order.
      if (!changed.has(route)) continue;
      const { failure } = await this.#replayer.attempt(route, action, false);
      if (failure === null) continue;
      actions.delete(route);
      this.#results.set(
        route,
        `it depends on the order of the other routes (${failureText(failure)})`,
      );
    }
    return Object.fromEntries([...actions].reverse().map(([{ name }, action]) => [name, action]));
  }

  async finish(): Promise<ProvenRoutes> {
    const actions = await this.#checkOrder();
    const { recording, failed } = this.#replayer;
    const { progress } = this.#proving;
    const untested: UntestedWrite[] = [];
    const skipped = new Map<string, SkippedWrite>();
    const skip = (name: string, reason: string): void =>
      void skipped.set(name + reason, {
        name,
        text: `\`${name}\` ${reason}, so it got no fault there`,
      });
    for (const { name } of recording.bookkeeping) skip(name, 'during reads looks like bookkeeping');
    for (const route of recording.routes) {
      const { request } = route;
      const role = this.#roleOf(route);
      if (role.kind === 'untested') untested.push(untestedWrite(route.name, request, role.reason));
      else if (role.kind === 'read') {
        const text = `${request} (${route.name}) changes no row, so it counts as a read and got no fault; if it writes elsewhere, such as to files, write a business rule for it`;
        if (!route.isRead) skipped.set(text, { name: `${request} (no write seen)`, text });
        for (const { name } of role.aside) skip(name, `ran with ${request}, which changes no row`);
      } else if (!(route.name in actions)) {
        // The replays in another order have changed the evidence since the actions were chosen.
        untested.push(untestedWrite(route.name, request, 'its replays change no row'));
      } else {
        for (const { name } of unsweptWrites(route, role.replay, this.#replayer))
          skip(name, `ran during ${request} in the tests, but not in its replays`);
        for (const table of role.replay.drained)
          progress(
            `${request} may use up seeded data in ${table}; seed enough for several hundred requests`,
          );
      }
    }
    return { actions, untested, skipped: [...skipped.values()], failed };
  }
}
