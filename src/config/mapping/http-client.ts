// A client by mapping: every operation is one HTTP request, and its answer is read by where things
// are in it.

import type { OperationShape, Workload } from '../../../workloads/workload.ts';
import { InputError } from '../../base/errors.ts';
import type { Json, JsonObject } from '../../base/json.ts';
import { clip } from '../../base/text.ts';
import type { ClientMaker } from '../../clients/client-maker.ts';
import { fillMatch, matches } from '../../clients/http/match.ts';
import { fillRequest } from '../../clients/http/request.ts';
import { answerReaderFor } from '../../clients/http/responses.ts';
import { type HttpResponse, wholeText } from '../../clients/http/send.ts';
import { parsePath, valueAt } from '../../clients/json-path.ts';
import {
  type HttpMapping,
  type HttpRequest,
  partsOf,
  requestsIn,
} from '../../clients/mapping/http-mapping.ts';
import { type Followed, followRedirects } from '../../clients/mapping/http-redirects.ts';
import { redacted } from '../../clients/own-links.ts';
import { fill, fillText, type Scope, undeclaredOption } from '../../clients/template.ts';
import type { Address } from '../../runtime/types.ts';
import { attempt, type Call, fail, info, isOutcome, type Outcome } from '../../system/outcome.ts';
import type { ClientLinks } from '../definition.ts';
import { ConfigVariables } from '../variables.ts';
import { checkMapping, checkRequests } from './check-http.ts';

/** So much of an answer is shown. */
const SHOWN_LENGTH = 160;

/** Creates a client that performs each operation as an HTTP request, as defined by `mapping`. */
export function httpClient(mapping: HttpMapping): ClientMaker {
  const requests = requestsIn(mapping);
  // After a `$`, these are still placeholders. `check` adds those of each workload.
  const placeholders = ['key', 'value', 'process'];
  const variablesIn = (folder: string): ConfigVariables => {
    const variables = new ConfigVariables(folder);
    variables.use(mapping as Json, '', placeholders);
    return variables;
  };
  const open = (links: ClientLinks) => {
    const { scope: variables } = variablesIn(links.folder);
    const { name, operations } = links.workload;
    const served = Object.entries(requests.get(name) ?? {}).map(([f, request]) => {
      const shape = operations[f] as OperationShape;
      return [
        f,
        (...words: unknown[]) => perform({ mapping, links, request, shape, variables }, words),
      ];
    });
    return { [name]: Object.fromEntries(served) };
  };
  return Object.assign(open, {
    workloads: [...requests.keys()],
    variables: (folder: string) => variablesIn(folder).used,
    check(workload: Workload) {
      placeholders.push(
        ...Object.values(workload.operations).flatMap(({ takes }) => partsOf(takes)),
      );
      return checkMapping(mapping) ?? checkRequests(workload, requests.get(workload.name));
    },
    checkOptions: (declared: readonly string[]) => undeclaredOption(mapping as Json, declared),
  });
}

interface Operation {
  readonly mapping: HttpMapping;
  readonly links: ClientLinks;
  readonly request: HttpRequest;
  readonly shape: OperationShape;
  readonly variables: Scope;
}

function perform(operation: Operation, words: readonly unknown[]): Promise<unknown> {
  const { links, shape } = operation;
  const { signal } = words.at(-1) as Call;
  const scope = { ...scopeOf(links, shape, words as readonly Json[]), ...operation.variables };
  return attempt(async () => {
    const { response, mayHaveHappened, isElsewhere, hasOtherPath } = await send(
      operation,
      scope,
      signal,
    );
    const text = wholeText(response);
    const answer = answerReaderFor(links.workload.name)(text);
    const undecided = (): Outcome<never> =>
      info(
        'redirected',
        `status ${response.status} after a redirect: ${clip(redacted(links, text), SHOWN_LENGTH)}`,
      );
    const isPage = /html/.test(response.headers.get('content-type') ?? '') && /^\s*</.test(text);
    if (hasOtherPath && response.ok && (isPage || /<(html|form)\b/i.test(text))) return undecided();
    // Another resource may be a login or error page, unless it is JSON that holds the result.
    if (isElsewhere && !(response.ok && answer !== text && holdsResult(operation, scope, answer))) {
      const absent = [operation.request.absent].flat();
      const isMissing = response.ok && answer !== text && absent.includes('missing');
      // If only the reads that found a value were checked, a lost write would go unnoticed.
      if (isMissing || absent.includes(response.status)) {
        links.run.misspoke(
          'a read was redirected to another resource, so it is unclear whether its key was absent',
        );
      }
      return undecided();
    }
    const outcome = outcomeOf(operation, scope, response, answer);
    return mayHaveHappened && isOutcome(outcome) ? undecided() : outcome;
  });
}

function holdsResult(operation: Operation, scope: Scope, answer: Json): boolean {
  const found = resultIn(operation, scope, answer);
  return found !== undefined && (operation.shape.fits?.(found) ?? true);
}

function resultIn(
  { request: { value, parse }, links }: Pick<Operation, 'request' | 'links'>,
  scope: Scope,
  answer: Json,
): Json | undefined {
  const found = take(value ?? '$', answer, scope);
  return found !== undefined && parse === true
    ? parsed(found, answerReaderFor(links.workload.name))
    : found;
}

/** What names in braces stand for. */
function scopeOf(
  { process, options }: ClientLinks,
  { key: hasKey, takes }: OperationShape,
  words: readonly Json[],
): Scope {
  const key = hasKey ? { key: words[0] as Json } : {};
  if (takes === null) return { process, options, ...key };
  const value = words[hasKey ? 1 : 0] as Json;
  return { ...partsIn(value, takes), process, options, value, ...key };
}

/** The parts of a value by their names, which those of a list have from what is said of it. */
function partsIn(value: Json, takes: string): Scope {
  if (typeof value !== 'object' || value === null) return {};
  if (!Array.isArray(value)) return value as JsonObject;
  return Object.fromEntries(partsOf(takes).map((name, place) => [name, value[place] ?? null]));
}

async function send(
  { mapping, links, request, shape }: Operation,
  scope: Scope,
  signal: AbortSignal,
): Promise<Followed> {
  const port = mapping.port ?? Object.keys(links.addresses[links.home] ?? {})[0] ?? '';
  const headers = { ...mapping.headers, ...request.headers };
  return followRedirects(fillRequest(links.url(port), { ...request, headers }, scope), {
    signal,
    listed: [request.ok, request.fail, request.absent, mapping.definite].flat(),
    hasResult: shape.gives !== null,
    onRedirect: (target) => noteRedirect(links, target),
  });
}

/** Servers refer to each other by name or by address. */
function noteRedirect({ nodes, addresses, routedTo }: ClientLinks, target: URL): void {
  const isTarget = ({ host, port }: Address): boolean =>
    host === target.hostname && port === Number(target.port || 80);
  const node = nodes.find(
    (id) => id === target.hostname || Object.values(addresses[id] ?? {}).some(isTarget),
  );
  if (node !== undefined) routedTo?.(node);
}

function outcomeOf(
  { mapping, links, request, shape }: Operation,
  scope: Scope,
  response: HttpResponse,
  answer: Json,
): Json | Outcome<never> | undefined {
  const { status } = response;
  const shown = clip(redacted(links, JSON.stringify(answer)), SHOWN_LENGTH);
  const absent = [request.absent ?? []].flat();
  const refusals = [request.fail ?? []].flat() as readonly (number | JsonObject)[];
  // Unlike in steps, a body also matches a server error: released mappings rely on that.
  if (refusals.some((each) => matches(fillMatch(each, scope), response, answer, 600)))
    return fail('refused', shown);
  if (absent.includes(status)) return nothingOf(shape);
  if (matches({ status: mapping.definite ?? [] }, response, answer))
    return fail(`http-${status}`, shown);
  const isOk = request.ok === undefined ? response.ok : [request.ok].flat().includes(status);
  if (!isOk) throw new Error(`it answered with status ${status}: ${shown}`);
  if (shape.gives === null) return undefined;
  const found = resultIn({ request, links }, scope, answer);
  if (found !== undefined) return found;
  if (absent.includes('missing')) return nothingOf(shape);
  throw new InputError({
    message: `${JSON.stringify(request.value)} matches nothing in the response: ${shown}`,
    hint: 'correct the path, or set absent: missing if this response means that the key is absent',
  });
}

/** A result by its template: paths are followed, all else is what it is. */
function take(template: Json, answer: Json, scope: Scope): Json | undefined {
  if (typeof template === 'string') {
    const path = parsePath(fillText(template, scope));
    return path === null ? fill(template, scope) : valueAt(answer, path);
  }
  if (typeof template !== 'object' || template === null) return template;
  const taken = Object.entries(template).map(
    ([name, each]) => [name, take(each, answer, scope)] as const,
  );
  if (taken.some(([, value]) => value === undefined)) return undefined;
  if (Array.isArray(template)) return taken.map(([, value]) => value as Json);
  return Object.fromEntries(taken) as JsonObject;
}

/** Of a list, each of its texts. */
function parsed(found: Json, read: (text: string) => Json): Json {
  if (Array.isArray(found)) return found.map((each) => parsed(each, read));
  return typeof found === 'string' ? read(found) : found;
}

/** What an operation gives where there is nothing: null if it may, else an empty list, or 0. */
function nothingOf({ fits }: OperationShape): Json {
  const nothings: readonly Json[] = [null, [], 0, {}];
  return nothings.find((each) => fits?.(each) ?? true) ?? null;
}
