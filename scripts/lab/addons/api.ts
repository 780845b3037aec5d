// A small client of the lab's API server, with the administrator's token.

import { readFileSync } from 'node:fs';
import type { IncomingMessage } from 'node:http';
import { request } from 'node:https';
import { createInterface } from 'node:readline';
import { text } from 'node:stream/consumers';

const RETRY_MS = 200;

export interface ApiObject {
  readonly metadata: {
    readonly name: string;
    readonly namespace?: string;
    readonly uid: string;
    readonly labels?: Readonly<Record<string, string>>;
  };
}

export class Api {
  readonly #options: object;

  /** `data` is the directory with cert.pem and tokens.csv. */
  constructor(host: string, data: string) {
    const [token] = readFileSync(`${data}/tokens.csv`, 'utf8').split(',');
    const headers = { authorization: `Bearer ${token}`, 'content-type': 'application/json' };
    this.#options = { host, port: 6443, ca: readFileSync(`${data}/cert.pem`), headers };
  }

  /** Succeeds also if the object is already created or deleted. */
  async change(method: 'POST' | 'DELETE', path: string, body?: object): Promise<void> {
    const response = await this.#send(method, path, body);
    const [status, reply] = [response.statusCode ?? 0, await text(response)];
    if (status >= 300 && status !== (method === 'POST' ? 409 : 404))
      throw new Error(`${method} ${path}: ${reply}`);
  }

  /** Returns the objects at `path` by UID, and keeps that map up to date. */
  watch<T extends ApiObject>(
    path: string,
    onChange?: (object: T) => Promise<void>,
  ): ReadonlyMap<string, T> {
    const objects = new Map<string, T>();
    const follow = async (): Promise<void> => {
      // Without a version, the API server waits for a fresh cache, which etcd 3.4.16 cannot confirm.
      const input = await this.#send('GET', `${path}?watch=1&resourceVersion=0`);
      objects.clear();
      for await (const line of createInterface({ input })) {
        const { type, object }: { type: string; object: T } = JSON.parse(line);
        if (type === 'ERROR') console.error(line);
        if (type === 'DELETED') objects.delete(object.metadata.uid);
        if (type !== 'ADDED' && type !== 'MODIFIED') continue;
        objects.set(object.metadata.uid, object);
        onChange?.(object).catch(console.error);
      }
    };
    const loop = (): void =>
      void follow()
        .catch(console.error)
        .then(() => setTimeout(loop, RETRY_MS));
    loop();
    return objects;
  }

  #send(method: string, path: string, body?: object): Promise<IncomingMessage> {
    return new Promise((resolve, reject) => {
      request({ ...this.#options, method, path }, resolve)
        .on('error', reject)
        .end(body && JSON.stringify(body));
    });
  }
}
