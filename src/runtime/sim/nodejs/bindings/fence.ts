// Makes everything that would leave the simulation throw, except for files.ts and add-ons.ts.
// Importing a module always works: many packages import `tls` or `worker_threads` without using it.
// The fence prevents accidents. It is not a sandbox.

import { afterLoad, hasBuiltin, wrap } from './determinism/patching.ts';
import { binding, type Internal, replace } from './internals.ts';
import type { Kernel } from './kernel.ts';

/** Public functions, refused under their own names. Some exist only in newer versions. */
const FUNCTIONS: Readonly<Record<string, readonly string[]>> = {
  child_process: ['exec', 'execFile', 'execFileSync', 'execSync', 'fork', 'spawn', 'spawnSync'],
  cluster: ['fork'],
  ffi: ['DynamicLibrary', 'dlopen'],
  fs: ['watch', 'watchFile'],
  inspector: ['open', 'waitForDebugger'],
  module: ['register'],
  net: ['BoundSocket'],
  os: ['setPriority'],
  perf_hooks: ['createSlidingWindowHistogram'],
  sqlite: ['Database', 'DatabaseSync', 'backup'],
  v8: [
    'getHeapSnapshot',
    'setFlagsFromString',
    'setHeapProfileNearHeapLimit',
    'setHeapSnapshotNearHeapLimit',
    'writeHeapSnapshot',
  ],
  wasi: ['WASI'],
  worker_threads: ['Worker', 'postMessageToThread'],
};

const STARTS_HANDSHAKE = /^(start|receive|renegotiate|write(v|Buffer|\w+String))$/;

type Close = (owner: object, names: readonly string[], what: string) => void;

export function installFence(kernel: Kernel): void {
  const close: Close = (owner, names, what) => {
    for (const name of names) {
      wrap(owner, name, () => {
        throw kernel.refuse(what);
      });
      // The promisified variant of `exec` would call the original.
      Reflect.deleteProperty(Reflect.get(owner, name), Symbol.for('nodejs.util.promisify.custom'));
    }
  };
  closeNetwork(close);
  closeTls(kernel, close);
  closeMachine(close);
  for (const [module, names] of Object.entries(FUNCTIONS)) {
    if (!hasBuiltin(module)) continue;
    afterLoad(module, (exports) => {
      for (const name of names) if (name in exports) close(exports, [name], `${module}.${name}`);
    });
  }
}

function closeNetwork(close: Close): void {
  const socketCalls = ['open', 'bind', 'bind6', 'listen', 'connect', 'connect6'];
  close(binding('tcp_wrap').TCP.prototype, socketCalls, 'a real TCP socket');
  close(binding('udp_wrap'), ['UDP'], 'UDP (dgram)');
  close(binding('pipe_wrap'), ['Pipe'], 'a Unix socket or pipe');
  const dns = binding('cares_wrap');
  close(dns, ['getaddrinfo'], 'a real DNS lookup');
  close(dns, ['getnameinfo'], 'dns.lookupService');
  const resolver = dns.ChannelWrap.prototype;
  const queries = Object.getOwnPropertyNames(resolver).filter((name) => name.startsWith('query'));
  close(resolver, queries, 'dns.resolve');
  close(resolver, ['getHostByAddr'], 'dns.reverse');
}

/** A handshake uses OpenSSL's own randomness and clock. Contexts and idle sockets are harmless. */
function closeTls(kernel: Kernel, close: Close): void {
  const native = binding('tls_wrap');
  wrap(native, 'wrap', (call, [, context, isServer, ...rest]) => {
    if (isServer) throw kernel.refuse('TLS');
    const idle = { isClosing: () => false, onreadstart: () => 0, onreadstop: () => 0 };
    const stream = Object.assign(new (binding('js_stream').JSStream)(), idle);
    const handle = call([stream, context, isServer, ...rest]);
    const methods = Object.getOwnPropertyNames(native.TLSWrap.prototype);
    close(
      handle,
      methods.filter((name) => STARTS_HANDSHAKE.test(name)),
      'TLS',
    );
    // The native handle does not keep its stream alive. A status of 1 means "already complete".
    return Object.assign(handle, { stream, shutdown: () => 1 });
  });
  afterLoad('tls', (tls) => {
    close(tls, ['connect'], 'TLS');
    wrap(tls.Server.prototype, 'emit', (call, [event, socket]) => {
      if (event !== 'connection') return call();
      socket.on('error', () => undefined).once('data', () => socket.destroy(kernel.refuse('TLS')));
      return true;
    });
  });
}

function closeMachine(close: Close): void {
  close(binding('process_wrap'), ['Process'], 'child_process.spawn');
  close(binding('spawn_sync'), ['spawn'], 'child_process.spawnSync');
  close(binding('worker').Worker.prototype, ['startThread'], 'worker_threads.Worker');
  close(binding('fs_event_wrap').FSEvent.prototype, ['start'], 'fs.watch');
  close(binding('fs').StatWatcher.prototype, ['start'], 'fs.watchFile');
  close(binding('tty_wrap'), ['TTY'], 'a terminal');
  replace(binding('tty_wrap'), { isTTY: () => false });
  const reportWriters = [
    'writeReport',
    'setReportOnFatalError',
    'setReportOnSignal',
    'setReportOnUncaughtException',
  ];
  close(binding('report'), reportWriters, 'writing a process.report');
  // Loaders of add-ons read the report. The real one has the host's environment variables.
  replace(binding('report'), { getReport: () => '{"header":{},"sharedObjects":[]}' });
  if ('execve' in process) close(process, ['execve'], 'process.execve');
  afterLoad('inspector', (inspector) => {
    close(inspector.Session.prototype, ['connect', 'connectToMainThread'], 'inspector.Session');
    // The program must behave the same with a debugger.
    replace(inspector, { url: () => undefined, close: () => undefined });
  });
  afterLoad('module', (module: Internal) => {
    if (!('enableCompileCache' in module)) return;
    const status = module.constants.compileCacheStatus.DISABLED;
    replace(module, { enableCompileCache: () => ({ status }) });
  });
}
