// A step that has been read from a config, and what performing it needs and returns.

import type { Json } from '../../base/json.ts';
import type { HookLinks, Links, SecretLinks } from '../../config/definition.ts';
import type { NodeId } from '../../node/types.ts';
import type { LocatedValue } from '../../yaml/located-value.ts';
import type { Cookies } from '../http/cookies.ts';
import type { HttpResponse } from '../http/send.ts';
import type { JsonPath } from '../json-path.ts';
import type { FieldPlaceholder } from '../missing-value.ts';
import type { Scope } from '../template.ts';

export interface Reply {
  readonly text: string;
  /** The parsed text, or the rows of a query. */
  readonly body: Json;
  readonly http?: HttpResponse;
  /** Present for commands and scripts. */
  readonly stderr?: string;
}

export interface Selector {
  readonly at: LocatedValue;
  /** As written, for messages. */
  readonly label: string;
  readonly path: JsonPath | null;
  readonly needsBody: boolean;
  /** All matches. */
  select(reply: Reply, cookies?: Cookies): Promise<readonly Json[]>;
}

export interface StepResult {
  /** `refused`: the config lists it in `fail`. `unsent`: nothing reached the system. */
  readonly kind: 'ok' | 'refused' | 'unsent' | 'indeterminate';
  readonly code: string;
  readonly text: string;
  readonly reply?: Reply | undefined;
  /** Present if the step itself is wrong, so that repeating it is useless. */
  readonly hint?: string;
}

/** The state of a login, or of one flow without a session. */
export interface Identity {
  readonly cookies: Cookies;
  readonly headers: Readonly<Record<string, string>>;
  readonly captures: Scope;
}

export interface StepInput {
  /** Reaches `node`. */
  readonly links: Links & Partial<SecretLinks>;
  readonly node: NodeId;
  /** Reaches all services, and bypasses faults on the client's connections. */
  readonly inspect: (signal: AbortSignal) => Promise<HookLinks>;
  readonly identity: Identity;
  readonly scope: Scope;
  /** Changes the path and query of a request, to get another page. */
  readonly mapPath?: ((path: string) => string) | undefined;
  readonly signal: AbortSignal;
}

/** The part of a step that depends on its kind. */
export interface StepKind {
  /** For reports, without anything secret: `POST /orders`. */
  readonly label: string;
  /** The placeholders that it sends. */
  readonly uses: readonly string[];
  readonly packages?: readonly string[];
  readonly usesTls?: boolean | undefined;
  /** The program on this machine that it starts. */
  readonly program?: string;
  /** Whether it is an HTTP request. */
  readonly isRequest?: true;
  /** Whether it is a script or a function. */
  readonly isUserCode?: true;
  /** An error counts as an indeterminate result. */
  perform(input: StepInput): Promise<StepResult>;
  /** For SQL: returns the names of the prepared transactions in its database. */
  readonly listPrepared?: Perform | undefined;
}

export interface LocatedPlaceholder extends FieldPlaceholder {
  readonly at: LocatedValue;
}

export interface Step extends StepKind {
  readonly at: LocatedValue;
  readonly placeholders: readonly LocatedPlaceholder[];
  /** The instances of its service, or all nodes of a program. */
  readonly nodes: readonly NodeId[] | 'all';
  readonly usesSession: boolean;
  readonly cookieJar?: string | undefined;
  readonly captures: ReadonlyMap<string, Selector>;
  readonly retries: number;
  readonly timeoutMs: number | null;
}

export type StepRole = 'setup' | 'session' | 'action' | 'check';

export type Perform = StepKind['perform'];
