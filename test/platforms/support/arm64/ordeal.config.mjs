// Independent servers: n1 in Node.js, n2 in the current Go, and n3 in Go 1.19.

import { connect } from 'node:net';
import { text } from 'node:stream/consumers';
import { build, command, defineConfig, defineSystem, nodeProgram } from 'ordeal';

const URL_OF_ETCD = 'http://0.0.0.0:8080';

function node({ id, data }) {
  const ports = { client: 8080 };
  if (id === 'n1') return { run: nodeProgram('./node/server.mjs'), ports };
  if (id === 'n2') return { run: [build('./go/Dockerfile'), command('/lab/go/server')], ports };
  const urls = [`--listen-client-urls=${URL_OF_ETCD}`, `--advertise-client-urls=${URL_OF_ETCD}`];
  const args = [`--data-dir=${data('etcd')}`, ...urls];
  return { run: command('/lab/etcd'), args, env: { ETCD_UNSUPPORTED_ARCH: 'arm64' }, ports };
}

async function clock({ url }, signal) {
  const { hostname, port } = new URL(url('client'));
  return Number(await text(connect({ host: hostname, port, signal })));
}

export default defineConfig({
  systems: [
    defineSystem({ name: 'with-hook', node, clock }),
    defineSystem({ name: 'without-hook', node }),
  ],
});
