// A step as users write it. Setup, sessions, actions and observations all consist of steps.

import type { Json, JsonObject } from '../../base/json.ts';
import type { DatabaseStep } from '../databases/definition.ts';
import type { HookLinks } from '../definition.ts';

/** An HTTP request. Its texts may contain `{placeholders}` and `${VARIABLES}`. */
export interface RequestStep {
  readonly get?: string;
  readonly put?: string;
  readonly post?: string;
  readonly patch?: string;
  readonly delete?: string;
  readonly headers?: Readonly<Record<string, string>>;
  readonly basicAuth?: { readonly user: string; readonly password: string };
  /** A string is sent as text, and any other value as JSON. */
  readonly body?: Json;
  readonly form?: JsonObject;
  readonly multipart?: Readonly<Record<string, string | number | boolean | FilePart>>;
  /** A GraphQL document, sent with `variables`. */
  readonly graphql?: string;
  readonly variables?: JsonObject;
}

/** A part of a multipart body, with its `content` or the `file` that has it. */
export interface FilePart {
  readonly content?: Json;
  /** Relative to the config. */
  readonly file?: string;
  readonly filename?: string;
  readonly type?: string;
}

/** A status or exit code, or fields that must all match: `{ status: 200, '$.state': 'paid' }`. */
export type ResponseMatch = number | JsonObject;

/** Selects values from a response. A string is a JSON path. */
export type ValueSelector =
  | string
  | {
      readonly json?: string;
      readonly header?: string;
      readonly cookie?: string;
      /** A CSS selector. */
      readonly css?: string;
      readonly attribute?: string;
      /** Keeps the first group of each match, or else the whole match. */
      readonly regex?: string;
    };

/** One request, query, command, script or function. */
export interface StepDefinition extends RequestStep, DatabaseStep {
  /** Runs inside `service`. A string is a shell line. */
  readonly command?: string | readonly string[];
  /** Runs on this machine, in the directory of the config. A string is a shell line. */
  readonly run?: string | readonly string[] | StepFunction;
  /** Returns the requests that this stub received. */
  readonly stub?: string;
  readonly service?: string;
  readonly port?: number | string;
  /** Whether the step uses the session. Default: true, except in `setup`. */
  readonly session?: boolean;
  /** The name of a separate set of cookies, for a second user in one action. */
  readonly cookieJar?: string;
  /** Placeholders for later steps. */
  readonly capture?: Readonly<Record<string, ValueSelector>>;
  readonly ok?: ResponseMatch | readonly ResponseMatch[];
  /** The results that guarantee that the step had no effect. */
  readonly fail?: ResponseMatch | readonly ResponseMatch[];
  readonly retries?: number;
  /** The time limit of each attempt, such as `'90s'`. */
  readonly timeout?: string;
}

/**
 * Succeeds by returning nothing, a value or a successful `Response`. Return `fail(…)` if it
 * certainly had no effect. A thrown error is indeterminate.
 */
export type StepFunction = (call: StepCall) => unknown;

/** The argument of a step that is a function. */
export interface StepCall {
  /** `http://host:port` of the step's service. */
  readonly url: string;
  /** The action's unique id. Outside an action, it is empty. */
  readonly id: string | number;
  /** All placeholders: the action's values, and everything captured so far. */
  readonly values: JsonObject;
  /** The session's headers and cookies. */
  readonly headers: Readonly<Record<string, string>>;
  /** Access to all services. */
  readonly cluster: HookLinks;
  /** Aborted when the step times out. */
  readonly signal: AbortSignal;
}
