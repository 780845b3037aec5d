// Checks what the schema of `stubs` cannot express.

import type { InputError } from '../../base/errors.ts';
import { parseRoute } from '../../clients/stubs/route.ts';
import { namesIn, variablesIn } from '../../clients/template.ts';
import type { StubDefinition, StubReply } from './definition.ts';

/** Creates an error with the position of a field. */
type Problem = (path: readonly string[], message: string, hint: string) => InputError;

const NAME = /^[a-z][a-z0-9-]{0,39}$/;
/** The names of generated nodes and of clients. */
const RESERVED = /^([nc]\d+|clients|(.*\.)?localhost)$/;
const HOST = /^([a-z0-9][a-z0-9-]*\.)*[a-z][a-z0-9-]*$/;
const HEADER = /^[\w!#$%&'*+.^`|~-]+$/;
const PLACEHOLDER = /^(id|uuid|(body|query)(\..+)?|headers\.[^A-Z]+)$/;
/** A definition must fit into an environment variable. */
const BYTES_MAX = 100_000;

/** `services` are the host names that are already in use. */
export function checkStubs(
  stubs: Readonly<Record<string, StubDefinition>>,
  services: readonly string[],
  problem: Problem,
): void {
  const taken = new Set(services.map((name) => name.toLowerCase()));
  for (const [name, stub] of Object.entries(stubs)) {
    const inStub: Problem = (path, ...rest) => problem(['stubs', name, ...path], ...rest);
    checkStub(name, stub, inStub);
    for (const host of new Set([name, stub.host ?? name])) {
      if (taken.has(host) || RESERVED.test(host)) {
        const hint = 'choose another name; to replace a Compose service, list it in without';
        throw inStub(host === name ? [] : ['host'], `the name ${host} is already in use`, hint);
      }
      taken.add(host);
    }
  }
}

function checkStub(name: string, stub: StubDefinition, problem: Problem): void {
  const { host = name, port, idempotencyHeader, replies = {} } = stub;
  if (!NAME.test(name)) {
    throw problem([], `${name} is not a valid name`, 'use lower-case letters, digits and hyphens');
  }
  if (!HOST.test(host)) {
    const hint = 'write it in lower case, without a scheme or port, such as api.stripe.test';
    throw problem(['host'], `expected a host name, got ${host}`, hint);
  }
  if (port === 443) {
    throw problem(
      ['port'],
      'a stub does not serve TLS',
      'see docs/reference/outside-services.md#tls',
    );
  }
  if (idempotencyHeader !== undefined && !HEADER.test(idempotencyHeader)) {
    const message = `expected a header name, got ${idempotencyHeader}`;
    throw problem(['idempotencyHeader'], message, 'for example, Idempotency-Key');
  }
  if (Buffer.byteLength(JSON.stringify(stub)) > BYTES_MAX) {
    throw problem(['replies'], 'the replies exceed 100 kB', 'use a Compose service instead');
  }
  for (const [route, reply] of Object.entries(replies)) {
    checkReply(route, reply, (path, ...rest) => problem(['replies', route, ...path], ...rest));
  }
}

function checkReply(key: string, { headers = {}, body = null }: StubReply, problem: Problem): void {
  const route = parseRoute(key);
  if (route === null) {
    const message = `expected a method and a path without a query, got ${key}`;
    throw problem([], message, 'for example, POST /charges');
  }
  const header = Object.keys(headers).find(
    (name) => !HEADER.test(name) || /^(content-length|transfer-encoding)$/i.test(name),
  );
  if (header !== undefined) {
    throw problem(['headers'], `a reply cannot set the header ${header}`, 'remove it');
  }
  const [variable] = variablesIn([headers, body]);
  if (variable !== undefined) {
    throw problem([], `a reply cannot use the variable ${variable.name}`, 'write a test value');
  }
  const inPath = route.names.map((name) => `path.${name}`);
  const unknown = namesIn([headers, body]).find(
    (name) => !PLACEHOLDER.test(name) && !inPath.includes(name),
  );
  if (unknown === undefined) return;
  const known = ['id', 'uuid', ...inPath, 'query.NAME', 'body.NAME', 'headers.lower-case-name'];
  throw problem([], `unknown placeholder {${unknown}}`, `valid values: ${known.join(', ')}`);
}
