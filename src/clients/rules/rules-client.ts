// The client of a system with business rules: performs its actions and its observations.

import type { DriverUser } from '../../base/drivers.ts';
import { assert } from '../../base/errors.ts';
import type { JsonObject } from '../../base/json.ts';
import type { ClientLinks, HookLinks } from '../../config/definition.ts';
import type { ReadAction } from '../../config/rules/read-actions.ts';
import type { ReadCheck } from '../../config/rules/read-checks.ts';
import type { ConfigVariables } from '../../config/variables.ts';
import type { ClientRun } from '../../system/client-run.ts';
import { type Call, fail, type Outcome } from '../../system/outcome.ts';
import type { ChangeSource } from '../changes/types.ts';
import type { ClientMaker } from '../client-maker.ts';
import { FootprintClient } from '../footprints/footprint-client.ts';
import type { ReadSession } from '../steps/session.ts';
import type { Step } from '../steps/step.ts';
import { observers } from './observers.ts';
import { performAction } from './perform-action.ts';
import { prepare, prepareLimitMs } from './prepare.ts';
import { RunState, type User } from './run-state.ts';

export interface RulesParts {
  /** The default workload. */
  readonly workload: string;
  /** Null if the system has no supported database. */
  readonly footprints: { readonly workload: string; readonly source: ChangeSource } | null;
  readonly setup: readonly Step[];
  readonly session: ReadSession | null;
  readonly actions: readonly ReadAction[];
  readonly checks: readonly ReadCheck[];
  readonly variables: ConfigVariables;
}

export function rulesClient(parts: RulesParts): ClientMaker & DriverUser {
  const { workload, footprints, setup, session, actions, checks, variables } = parts;
  const steps = [
    ...setup,
    ...[session, ...actions, ...checks].flatMap((each) => each?.steps ?? []),
  ];
  // Several runs may use one config at once. Their clusters have different addresses.
  const prepared = new Map<string, RunState>();
  const running = new WeakMap<ClientRun, Promise<RunState>>();
  const shared = new WeakMap<RunState, FootprintClient>();
  const takeState = async ({ inspect, run }: ClientLinks): Promise<RunState> => {
    const key = JSON.stringify((await inspect(run.signal)).addresses);
    const state = prepared.get(key);
    assert(state !== undefined, 'the setup precedes the clients');
    prepared.delete(key);
    return state;
  };
  const open = async (links: ClientLinks): Promise<object> => {
    const taken = running.get(links.run) ?? takeState(links);
    running.set(links.run, taken);
    const state = await taken;
    if (!footprints || links.workload.name !== footprints.workload)
      return openClient(parts, state, links);
    const client =
      shared.get(state) ?? new FootprintClient(actions, footprints.source, state, links);
    shared.set(state, client);
    return { [footprints.workload]: client.operations(links) };
  };
  const users = footprints?.workload === workload ? [...steps, footprints.source] : steps;
  const packages = [...new Set(users.flatMap((user) => user.packages ?? []))];
  return Object.assign(open, {
    workloads: [workload],
    packages,
    // With several kinds of database, only the run shows which of them the requests write to.
    drivers: (chosen?: string) =>
      footprints?.source.packages.length === 1 && chosen === footprints.workload
        ? [...new Set([...packages, ...footprints.source.packages])]
        : packages,
    program: steps.find(({ program }) => program !== undefined)?.program,
    usesTls: steps.some(({ usesTls }) => usesTls),
    variables: () => variables.used,
    setupMs: prepareLimitMs(setup, checks),
    async setup(cluster: HookLinks, signal: AbortSignal): Promise<void> {
      const state = new RunState({ ...variables.scope, options: cluster.options }, session, signal);
      await prepare(setup, checks, state, cluster, signal);
      prepared.set(JSON.stringify(cluster.addresses), state);
    },
  });
}

function openClient(
  { workload, actions, checks }: RulesParts,
  state: RunState,
  links: ClientLinks,
): object {
  const { home, process, inspect, run } = links;
  let user: User | null = null;
  const performers = actions.map(({ load, steps }) => {
    const kept = checks.flatMap(({ rule: { condition } }) =>
      'action' in condition && condition.action === load.name ? (condition.by ?? []) : [],
    );
    const { name, renewal } = load;
    const isRenewal = actions.some((each) => each.load.renewal?.action === name);
    const perform = async (values: JsonObject, { signal, timeoutMs }: Call): Promise<Outcome> => {
      const round = renewal && state.capturesOf(renewal.action, values['round']);
      if (renewal?.isRefill === false && round === undefined)
        return fail('not-sent', `its renewal ${renewal.action} was not acknowledged`);
      state.start(timeoutMs, run.signal);
      user ??= state.take(home);
      const { client, session } = user;
      const scope = { process, client, ...state.scope, ...round, ...values };
      const expiries = session?.expiries;
      const parts = { links, inspect, scope, session, signal, timeoutMs };
      const outcome = await performAction(steps, kept, parts, (captures) => {
        if (isRenewal) state.beginRound(name, values['id'], captures);
      });
      if (session?.expiries !== expiries || showsFault(outcome)) state.observer.session?.forget();
      return outcome;
    };
    return [load.name, perform];
  });
  return {
    [workload]: { ...Object.fromEntries(performers), ...observers(checks, state, links) },
    close() {
      if (user !== null) state.release(home, user);
      user = null;
    },
  };
}

function showsFault(outcome: Outcome): boolean {
  return outcome.type === 'ok'
    ? outcome.notes?.attempts !== undefined
    : !outcome.error.code.startsWith('refused');
}
