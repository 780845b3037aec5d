// Prints the same lines on real Node.js and in simulation. It connects only to its own servers.

import { AsyncLocalStorage } from 'node:async_hooks';
import { lookup } from 'node:dns/promises';
import { once } from 'node:events';
import http from 'node:http';
import net from 'node:net';
import { buffer, text } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';

const host = '127.0.0.1';
const LARGE = 24 * 1024 * 1024;

async function listen(server) {
  await once(server.listen(0, host).unref(), 'listening');
  return server.address().port;
}

async function pair(options = {}) {
  const server = net.createServer({ allowHalfOpen: true });
  const client = net.connect({ host, port: await listen(server), ...options });
  const [[peer]] = await Promise.all([once(server, 'connection'), once(client, 'connect')]);
  server.close();
  return [client.unref(), peer.unref()];
}

async function failure(emitter) {
  const [{ syscall, code }] = await once(emitter, 'error');
  return `${syscall} ${code}`;
}

const checks = {
  async addresses() {
    const [client, peer] = await pair();
    return [
      client.localPort === peer.remotePort,
      peer.remoteAddress,
      client.remoteFamily,
      await lookup('localhost', 4),
    ];
  },
  async destroyDuringWrite() {
    const [client, peer] = await pair();
    const size = 32e6;
    let received = 0;
    client.write(Buffer.alloc(size));
    client.destroy();
    for await (const chunk of peer) received += chunk.length;
    return [received > 0, received < size];
  },
  async activeResources() {
    const server = net.createServer();
    const count = () => process.getActiveResourcesInfo().filter((name) => name === 'TCPServerWrap');
    await listen(server);
    const referenced = count().length;
    server.unref();
    return referenced - count().length;
  },
  async listenErrors() {
    const server = net.createServer();
    const port = await listen(server);
    const inUse = await failure(net.createServer().listen(port, host));
    server.close();
    return [inUse, await failure(net.connect(port, host))];
  },
  async encodingsAndHalfClose() {
    const [client, peer] = await pair();
    const writeAll = () => {
      for (const encoding of ['utf8', 'latin1', 'ascii', 'ucs2', 'hex'])
        client.write('e9éé', encoding);
      client.write(new Uint8Array([1, 2]));
    };
    writeAll();
    client.cork();
    writeAll();
    client.end();
    const chunks = [];
    peer.on('data', (chunk) => chunks.push(chunk)).on('end', () => peer.end(Buffer.concat(chunks)));
    return [(await buffer(client)).toString('hex'), client.bytesWritten, client.bytesRead];
  },
  async backpressure() {
    const [client, peer] = await pair();
    const sent = Buffer.alloc(LARGE, 'pattern');
    let isWritten = false;
    const hasRoom = client.write(sent, () => {
      isWritten = true;
    });
    client.end();
    await sleep(50);
    return [hasRoom, isWritten, sent.equals(await buffer(peer)), isWritten];
  },
  async reset() {
    const [client, peer] = await pair();
    peer.resetAndDestroy();
    return failure(client);
  },
  async resetOfBlockedWriter() {
    const [client, peer] = await pair();
    client.write(Buffer.alloc(LARGE));
    await sleep(20);
    peer.destroy();
    return (await once(client, 'error'))[0].code;
  },
  async writeAfterPeerClosed() {
    const [client, peer] = await pair({ allowHalfOpen: true });
    peer.destroy();
    await once(client.resume(), 'end');
    const timer = setInterval(() => client.write('x'), 5);
    return failure(client).finally(() => clearInterval(timer));
  },
  async onread() {
    const reads = [];
    const callback = (count, bytes) => reads.push(bytes.subarray(0, count));
    const [client, peer] = await pair({ onread: { buffer: () => Buffer.alloc(4), callback } });
    peer.end('0123456789');
    await once(client, 'end');
    return reads.map(String);
  },
  async autoSelectFamily() {
    const addresses = ['127.0.0.2', host].map((address) => ({ address, family: 4 }));
    const [client] = await pair({
      host: 'both',
      autoSelectFamily: true,
      lookup: (_name, _options, done) => done(null, addresses),
    });
    return [client.autoSelectFamilyAttemptedAddresses.length, client.remoteAddress];
  },
  async destroyWhileConnecting() {
    const client = net.connect(await listen(net.createServer((peer) => peer.destroy())), host);
    process.nextTick(() => client.destroy());
    return once(client, 'close');
  },
  async asyncContext() {
    const storage = new AsyncLocalStorage();
    const seen = [];
    const note = (what) => seen.push(`${what}:${storage.getStore()}`);
    const server = http.createServer((_request, response) => {
      note('request');
      response.end('x');
    });
    server.on('connection', () => note('connection'));
    const port = await storage.run('server', () => listen(server));
    for (const name of ['first', 'second']) {
      const request = storage.run(name, () => http.get({ host, port }, () => note('response')));
      await text((await once(request, 'response'))[0]);
      seen.push(request.reusedSocket);
    }
    await once(server.close(), 'close');
    return seen;
  },
  async httpTimeouts() {
    const answer = async (limits, request) => {
      const server = http.createServer({ connectionsCheckingInterval: 10 }, (incoming, response) =>
        incoming.resume().on('end', () => setTimeout(() => response.end(), 100)),
      );
      const client = net.connect(await listen(server), host);
      // The limits apply only once the request has been read, however slow this machine is.
      client.write(request);
      const [peer] = await once(server, 'connection');
      while (peer.bytesRead < request.length) await sleep(1);
      Object.assign(server, limits);
      const [bytes] = await once(client, 'data');
      client.destroy();
      return String(bytes).split(' ')[1];
    };
    const head = 'PUT / HTTP/1.1\r\nHost: x\r\nContent-Length: 2\r\n';
    const both = { headersTimeout: 20, requestTimeout: 40 };
    return Promise.all([
      answer({ headersTimeout: 20 }, head),
      answer(both, `${head}\r\n1`),
      answer(both, `${head}\r\n12`),
    ]);
  },
  async fetchLargeBody() {
    const server = http.createServer((request, response) => request.pipe(response));
    const body = 'abc'.repeat(500_000);
    const response = await fetch(`http://${host}:${await listen(server)}`, { method: 'PUT', body });
    const isEchoed = (await response.text()) === body;
    server.closeAllConnections();
    return isEchoed;
  },
};

const alive = setInterval(() => undefined, 10_000);
for (const [name, check] of Object.entries(checks))
  console.log(name, JSON.stringify(await check()));
// The remaining sockets and servers are unreferenced, so the process exits.
clearInterval(alive);
process.on('exit', (code) => console.log('exit', code));
