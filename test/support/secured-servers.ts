// Real servers on this machine that require TLS and a login. The user `app` is no administrator.

import { chmodSync, chownSync, readdirSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { createSecureContext } from 'node:tls';
import { execa } from 'execa';
import { acceptsConnection } from '../../src/runtime/sandbox/accepts-connection.ts';
import { send } from '../../suites/etcd/transport.ts';
import { createAuthority, type IssueOptions, writeIdentity } from './certificates.ts';

export const PASSWORD = 'Zq7-correct-Horse-42';
export const CLIENT_TLS = { ca: 'ca.crt', cert: 'client.crt', key: 'client.key' };
const HOST = '127.0.0.1';
const NOBODY = 65_534;
const isRoot = process.getuid() === 0;

/** `NODE.start` and `NODE.stop` in the folder are shell scripts, which a nemesis can also run. */
export class SecuredServers {
  readonly folder: string;
  readonly ports: Record<string, number> = {};
  readonly authority = createAuthority();
  readonly client = this.authority.issue();

  constructor(folder: string) {
    this.folder = folder;
    chmodSync(folder, 0o777);
    this.write('ca.crt', this.authority.ca);
    this.write('other-ca.crt', createAuthority('Other CA').ca);
    writeIdentity(folder, 'client', this.client);
  }

  write(name: string, text: string): void {
    writeFileSync(join(this.folder, name), text);
  }

  /** Writes an `ordeal.yaml` that attaches to `nodes`. */
  configure(nodes: readonly string[], client: object, workloads?: readonly string[]): string {
    const addresses = nodes.map((node) => [node, `${HOST}:${this.ports[node]}`]);
    const staging = {
      attach: { nodes: Object.fromEntries(addresses), ports: [this.ports[nodes[0]]] },
      client: { user: 'app', password: PASSWORD, tls: CLIENT_TLS, ...client },
      workloads,
      nemeses: [{ name: 'crash', inject: 'sh {node}.stop', heal: 'sh {node}.start' }],
    };
    this.write('ordeal.yaml', JSON.stringify({ systems: { staging } }, null, 2));
    return join(this.folder, 'ordeal.yaml');
  }

  /** Takes effect at the node's next start. */
  certify(node: string, options?: IssueOptions): void {
    const { key } = writeIdentity(this.folder, node, this.authority.issue(options));
    chmodSync(key, 0o600);
    if (isRoot) chownSync(key, NOBODY, NOBODY);
  }

  async etcd(nodes: readonly string[], flags = '--bcrypt-cost=4'): Promise<void> {
    const peers = {};
    for (const node of nodes) peers[node] = `http://${HOST}:${await freePort()}`;
    for (const node of nodes) {
      await this.#add(node, 'KILL', (port) => [
        `etcd --name=${node} --initial-cluster=${nodes.map((each) => `${each}=${peers[each]}`)}`,
        `--listen-peer-urls=${peers[node]} --initial-advertise-peer-urls=${peers[node]}`,
        `--listen-client-urls=https://${HOST}:${port} --advertise-client-urls=https://${HOST}:${port}`,
        `--cert-file=${node}.crt --key-file=${node}.key --trusted-ca-file=ca.crt --client-cert-auth`,
        flags,
      ]);
    }
    const links = {
      url: () => `https://${HOST}:${this.ports[nodes[0]]}`,
      tls: () => ({
        secureContext: createSecureContext({ ...this.client, ca: this.authority.ca }),
      }),
    };
    const allKeys = { permType: 'READWRITE', key: 'AA==', range_end: 'AA==' };
    const requests = ['root', 'app'].flatMap((name) => [
      ['user/add', { name, password: name === 'app' ? PASSWORD : 'unused' }],
      ['role/add', { name }],
      ['role/grant', { name, perm: allKeys }],
      ['user/grant', { user: name, role: name }],
    ]);
    for (const [path, body] of [...requests, ['enable', {}]])
      (await send(links, { path: `/v3/auth/${path}`, body })).destroy();
  }

  /** `app` owns the database `scratch`. */
  async postgresql(node: string): Promise<void> {
    const user = isRoot ? `setpriv --reuid=${NOBODY} --regid=${NOBODY} --clear-groups ` : '';
    const bin = `${user}/usr/lib/postgresql/${readdirSync('/usr/lib/postgresql')[0]}/bin`;
    this.write(
      'init.sql',
      `CREATE USER app PASSWORD '${PASSWORD}'\nCREATE DATABASE scratch OWNER app\n`,
    );
    await this.shell(`${bin}/initdb -N -D ${node} -U postgres --no-locale`);
    await this.shell(`${bin}/postgres --single -F -D ${node} postgres <init.sql`);
    this.write(`${node}/pg_hba.conf`, 'hostssl all all all scram-sha-256 clientcert=verify-ca\n');
    await this.#add(node, 'QUIT', (port) => [
      `${bin}/postgres -F -D ${node} -h ${HOST} -p ${port} -k '' --deadlock_timeout=20ms --ssl=on`,
      `--ssl_cert_file=../${node}.crt --ssl_key_file=../${node}.key --ssl_ca_file=../ca.crt`,
    ]);
  }

  /** `flags` override the other settings. */
  redis(
    node: string,
    flags: (port: number) => string = () => '',
    password = PASSWORD,
  ): Promise<void> {
    this.write(`${node}.conf`, `user default off\nuser app on >${password} ~* +@all -@dangerous\n`);
    return this.#add(node, 'KILL', (port) => [
      `redis-server ${node}.conf --bind ${HOST} --port 0 --tls-port ${port} --tls-ca-cert-file ca.crt`,
      `--tls-cert-file ${node}.crt --tls-key-file ${node}.key ${flags(port)}`,
    ]);
  }

  async restart(node: string): Promise<void> {
    await this.shell(`sh ${node}.stop`);
    await this.#untilListening(node, false);
    await this.#start(node);
  }

  async stop(): Promise<void> {
    for (const node of Object.keys(this.ports)) await this.shell(`sh ${node}.stop || true`);
  }

  shell(command: string): Promise<unknown> {
    return execa('sh', ['-c', command], { cwd: this.folder });
  }

  async #add(node: string, signal: string, command: (port: number) => string[]): Promise<void> {
    this.certify(node);
    this.ports[node] = await freePort();
    const line = command(this.ports[node]).join(' ');
    this.write(`${node}.start`, `${line} >>${node}.log 2>&1 &\necho $! >${node}.pid\n`);
    this.write(`${node}.stop`, `kill -${signal} $(cat ${node}.pid) && rm ${node}.pid\n`);
    await this.#start(node);
  }

  async #start(node: string): Promise<void> {
    await this.shell(`sh ${node}.start`);
    await this.#untilListening(node, true);
  }

  async #untilListening(node: string, expected: boolean): Promise<void> {
    const signal = AbortSignal.timeout(60_000);
    while ((await acceptsConnection({ host: HOST, port: this.ports[node] }, 1_000)) !== expected)
      await setTimeout(50, undefined, { signal });
  }
}

async function freePort(): Promise<number> {
  const server = createServer();
  await new Promise((resolve) => server.listen(0, HOST, resolve));
  const { port } = server.address();
  await new Promise((resolve) => server.close(resolve));
  return port;
}
