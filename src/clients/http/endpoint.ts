// Sends requests to a port of a node, with the TLS and the login of the system's `http` setting.

import type { NodeId } from '../../node/types.ts';
import { portName } from '../../registry/servers.ts';
import { DOUBTFUL_MS, FirstUse, STARTING_MS } from '../first-use.ts';
import { type AccessProblem, accessProblemOf, CLIENT_WITHOUT_TLS } from '../tls/access-problem.ts';
import { tlsContextOf } from '../tls/context.ts';
import { mayBeTlsMismatch } from '../tls/guard-access.ts';
import { probeTls } from '../tls/probe.ts';
import { RunMaps } from '../tls/run-state.ts';
import type { TlsOptions } from '../tls/settings.ts';
import { withTls } from '../tls/with-tls.ts';
import { HTTP_ACCESS, type HttpLinks, type PortAccess } from './access.ts';
import { addressedPorts } from './addressed-ports.ts';
import { get, HandshakeError, type HttpResponse, type Send, send } from './send.ts';

const NEEDS_TLS: AccessProblem = {
  ...CLIENT_WITHOUT_TLS,
  hint: "add tls to the system's http setting (docs/reference/clients.md)",
};
/** A Node.js server sends no alert if it does not trust a client's certificate. */
const SILENT_REFUSAL: AccessProblem = {
  kind: 'tls',
  message: 'the server closes each connection after the TLS handshake',
  hint: 'set tls.cert and tls.key to a certificate from a CA that the server trusts',
};
/** nginx completes the handshake, and then returns status 400 with one of these titles. */
const NGINX_REFUSAL = /No required SSL certificate was sent|The SSL certificate error/;

/** By run and address. Requests share connections if they share these options. */
const tlsOptions = new RunMaps<string, TlsOptions | undefined>();

export class Endpoint {
  /** `https://host:port` */
  readonly url: string;
  readonly #links: HttpLinks;
  readonly #node: NodeId;
  readonly #port: string;
  readonly #access: PortAccess | undefined;

  constructor(links: HttpLinks, node: NodeId, port: string) {
    this.url = links.url(port, node);
    this.#links = links;
    this.#node = node;
    this.#port = port;
    this.#access = links[HTTP_ACCESS]?.find(node, port);
  }

  /** Whether an entry of the system's `http` setting applies. */
  get isConfigured(): boolean {
    return this.#access !== undefined;
  }

  /** After a redirect, only the system's nodes get a login and a client certificate. */
  readonly send: Send = (request, signal, bytesMax) => {
    const target = this.#links[HTTP_ACCESS] && this.#targetOf(new URL(request.url));
    return target ? target.#send(request, signal, bytesMax) : send(request, signal, bytesMax);
  };

  /** The request of a hook, such as a health check. Follows redirects. */
  async get(path: string, signal: AbortSignal, bytesMax?: number): Promise<HttpResponse> {
    const response = await get(this.url + path, signal, bytesMax, this.send);
    if (this.#links[HTTP_ACCESS] === undefined) {
      // Without the setting, only a server that names the cause ends the start early.
      if (tlsProblemIn(response)) new FirstUse(this.#links, this.url).refuse(this.#node, NEEDS_TLS);
      return response;
    }
    const login = new FirstUse(this.#links, `GET ${this.#port} ${path}`);
    const problem = loginProblem(`GET ${path}`, response.status);
    if (response.ok) login.accept();
    else if (problem !== null) login.refuse(this.#node, problem, this.#graceMs());
    return response;
  }

  /** A client's requests start when the servers are ready, and those of a hook before that. */
  #graceMs(): number {
    const links = this.#links;
    if ('process' in links || tlsContextOf(links).isAttached) return DOUBTFUL_MS;
    // The cause must be reported before the start times out.
    return Math.max(DOUBTFUL_MS, (tlsContextOf(links).startWithinMs ?? 2 * STARTING_MS) / 2);
  }

  async #send(...[request, signal, bytesMax]: Parameters<Send>): Promise<HttpResponse> {
    const connection = new FirstUse(this.#links, `${this.#node} ${this.#port}`);
    const headers = { ...this.#access?.headers(this.#links), ...request.headers };
    const tls = this.#tls();
    try {
      const response = await send({ ...request, headers, tls }, signal, bytesMax);
      const problem = tlsProblemIn(response);
      if (problem === null) connection.accept();
      else connection.refuse(this.#node, problem);
      return response;
    } catch (error) {
      if (!connection.isAccepted && !signal.aborted) await this.#diagnose(error, connection, tls);
      throw error;
    }
  }

  async #diagnose(
    error: unknown,
    connection: FirstUse,
    tls: TlsOptions | undefined,
  ): Promise<void> {
    const [links, node] = [this.#links, this.#node];
    const problem = accessProblemOf(error);
    if (problem !== null) return connection.refuse(node, problem);
    if (!mayBeTlsMismatch(links, error) || error instanceof HandshakeError) return;
    if (tls !== undefined) return connection.refuse(node, SILENT_REFUSAL, this.#graceMs());
    // The port of a server that Ordeal starts may close connections until the server is up.
    const address = tlsContextOf(links).isAttached && links.addresses[node]?.[this.#port];
    if (address && (await probeTls(address, undefined))) connection.refuse(node, NEEDS_TLS);
  }

  #tls(): TlsOptions | undefined {
    if (!this.#access?.tls) return undefined;
    const known = tlsOptions.of(this.#links);
    const key = `${this.#node} ${this.#port}`;
    const options = known.get(key) ?? withTls(this.#links, this.#access.tls).tls?.(this.#node);
    known.set(key, options);
    return options;
  }

  /** Null for a server outside the system, and for another scheme than the configured one. */
  #targetOf(url: URL): Endpoint | null {
    const { origin, protocol, hostname } = url;
    if (origin === new URL(this.url).origin) return this;
    const links = this.#links;
    const { isAttached, namesOf } = tlsContextOf(links);
    // Servers name each other by their own addresses, which differ from those of a forwarder.
    const ports = [this.#port, portName(Number(url.port || (protocol === 'https:' ? 443 : 80)))];
    const byHost = links.nodes
      .filter((node) => !isAttached && namesOf(node).includes(hostname))
      .flatMap((node) =>
        ports.filter((port) => links.addresses[node]?.[port]).map((port) => [node, port] as const),
      );
    const [found] = [...addressedPorts(links, url), ...byHost];
    const target = found && new Endpoint(links, found[0], found[1]);
    return target?.url.startsWith(protocol) ? target : null;
  }
}

/** `request` is a method and a path. Null unless the status refuses a login. */
export function loginProblem(request: string, status: number): AccessProblem | null {
  if (status !== 401 && status !== 403) return null;
  return {
    kind: 'login',
    // The query may hold a token.
    message: `the server refused the login: ${request.split('?')[0]} returned status ${status}`,
    hint: "check basicAuth or the token in headers, and the account's permissions (docs/reference/clients.md)",
  };
}

function tlsProblemIn({ status, text }: HttpResponse): AccessProblem | null {
  if (status !== 400) return null;
  const [title] = NGINX_REFUSAL.exec(text) ?? [];
  if (title !== undefined)
    return {
      ...SILENT_REFUSAL,
      message: `the server requires a client certificate that it trusts: ${title}`,
    };
  return accessProblemOf(new Error(text))?.hint === CLIENT_WITHOUT_TLS.hint ? NEEDS_TLS : null;
}
