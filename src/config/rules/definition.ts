// Business rules as users write them, in `ordeal.yaml` or in `defineSystem`.

import type { ValueChoice } from '../../../workloads/rules/actions.ts';
import type {
  RequestStep,
  ResponseMatch,
  StepDefinition,
  StepFunction,
  ValueSelector,
} from '../steps/definition.ts';

/** Steps that run in order. */
export type StepList = readonly (StepDefinition | StepFunction)[];

/** What the clients of an application do, and what must be true afterwards. */
export interface RulesDefinition {
  /** Runs once, before the rehearsal. */
  readonly setup?: StepList;
  readonly session?: SessionDefinition;
  readonly actions?: Readonly<Record<string, ActionDefinition | StepFunction>>;
  /** A function is violated if it returns false, rows or `fail(…)`, or if an assertion fails. */
  readonly checks?: Readonly<Record<string, CheckDefinition | StepFunction>>;
}

/** The login of each client and of observations. It keeps cookies. */
export interface SessionDefinition extends Pick<RequestStep, 'headers' | 'basicAuth'> {
  readonly steps?: StepList;
  /** After such a response, the client logs in again and resends the request once. */
  readonly renewOn?: ResponseMatch | readonly ResponseMatch[];
}

/** One step, or `steps` of which the last acknowledges the action. */
export interface ActionDefinition extends StepDefinition {
  readonly steps?: StepList;
  /** In a sweep without checks, these requests must not get a server error after a fault. */
  readonly reads?: readonly StepDefinition[];
  readonly id?: 'uuid' | 'integer';
  readonly values?: Readonly<Record<string, ValueChoice>>;
  readonly weight?: number;
  /** The action that renews this one's resource before each round of concurrent requests. */
  readonly renewedBy?: string;
}

/** The step or `steps` that return rows. */
export interface ObservationDefinition extends StepDefinition {
  readonly steps?: StepList;
  readonly value?: ValueSelector;
  /** The link to the next page, or its `{cursor}`. */
  readonly next?: ValueSelector;
  readonly firstPage?: number;
  /** The statuses that mean "no rows", or `missing` for a list that is omitted or null. */
  readonly absent?: number | 'missing' | readonly (number | 'missing')[];
}

/** Returns the ids of the requests that took effect in one store. */
export interface PartDefinition extends ObservationDefinition {
  /** Returns the ids of the requests whose effect there was undone. */
  readonly compensation?: ObservationDefinition;
}

/** A condition, and the observation of its rows. */
export interface CheckDefinition extends ObservationDefinition {
  readonly exactlyOnce?: string;
  readonly atLeastOnce?: string;
  readonly atMostOnce?: string;
  readonly notIfFailed?: string;
  /** An action whose every request is in all `parts` or in none. */
  readonly allOrNothing?: string;
  /** By name, or the names of other checks whose observations are the parts. */
  readonly parts?: Readonly<Record<string, PartDefinition>> | readonly string[];
  /** The capture that identifies an effect. Default: `id`. */
  readonly by?: string;
  /** A total, `'unchanged'`, or the amounts that change it: `['pay.amount', '-refund.amount']`. */
  readonly sum?: number | string | readonly string[];
  readonly noRows?: 'always' | 'eventually';
  readonly every?: string;
  readonly within?: string;
  readonly watch?: string;
}
