// Turns a recorded test session into actions that can be repeated on a fresh stack.

import type { Exchange } from '../exchange.ts';
import { type Candidates, candidatesOf } from './candidates.ts';
import { parseCall } from './parse-call.ts';
import { routesOf } from './routes.ts';
import { SecretVariables } from './secrets.ts';
import { Slicer } from './slices.ts';
import { trace } from './trace.ts';

export interface DraftRoute extends Candidates {
  /** An action name that is the same in every recording. */
  readonly name: string;
  /** For example, `POST /feeds/{id}`. */
  readonly request: string;
}

export interface DraftRoutes {
  readonly routes: DraftRoute[];
  /** The variables that candidates use as `${NAME}`. */
  readonly secrets: Record<string, string>;
}

/** The candidates rest on heuristics, so the caller must try them. */
export function draftRoutes(exchanges: readonly Exchange[]): DraftRoutes {
  const session = exchanges.map(parseCall);
  const secrets = new SecretVariables(trace(session));
  const slicer = new Slicer(session);
  const routes = routesOf(session).map(({ name, request, calls }) => ({
    name,
    request,
    ...candidatesOf(calls, slicer, secrets),
  }));
  return { routes, secrets: secrets.values };
}
