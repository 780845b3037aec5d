// Independent servers: n1 in Node.js, n2 in the current Go, and n3 in Go 1.19.

import { command, defineConfig, defineSystem, nodeProgram } from 'ordeal';

const ETCD_URL = 'http://0.0.0.0:8080';

function node({ id, data }) {
  const ports = { client: 8080 };
  if (id === 'n1') return { run: nodeProgram('./server.mjs'), ports };
  if (id === 'n2') return { run: command('/lab/server'), ports };
  const urls = [`--listen-client-urls=${ETCD_URL}`, `--advertise-client-urls=${ETCD_URL}`];
  const args = [`--data-dir=${data('etcd')}`, ...urls];
  return { run: command('/lab/etcd'), args, env: { ETCD_UNSUPPORTED_ARCH: 'arm64' }, ports };
}

export default defineConfig({ systems: [defineSystem({ name: 'servers', node })] });
