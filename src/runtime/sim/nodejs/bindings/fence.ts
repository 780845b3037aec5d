// Makes everything that would leave the simulation throw, except file access (see files.ts).
// Importing a module always works: many packages import `tls` or `worker_threads` without using it.
// The fence prevents accidents. It is not a sandbox.

import { afterLoad, hasBuiltin } from './determinism/patching.ts';
import { binding, type Internal, load, replace } from './internals.ts';
import type { Kernel } from './kernel.ts';

/** Public functions, refused under their own names. Some exist only in newer versions. */
const FUNCTIONS: Readonly<Record<string, readonly string[]>> = {
  child_process: ['exec', 'execFile', 'execFileSync', 'execSync', 'fork', 'spawn', 'spawnSync'],
  cluster: ['fork'],
  ffi: ['DynamicLibrary', 'dlopen'],
  fs: ['watch', 'watchFile'],
  http2: ['connect', 'createServer', 'createSecureServer'],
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

type Close = (owner: object, names: readonly string[], what: string) => void;

export function installFence(kernel: Kernel): void {
  const close: Close = (owner, names, what) => {
    // Not an arrow function, because it also replaces classes.
    function refused(): never {
      throw kernel.refuse(what);
    }
    for (const name of names) replace(owner, { [name]: refused });
  };
  closeNetwork(close);
  closeMachine(close);
  for (const [module, names] of Object.entries(FUNCTIONS)) {
    if (!hasBuiltin(module)) continue;
    afterLoad(module, (exports) => {
      for (const name of names) if (name in exports) close(exports, [name], `${module}.${name}`);
    });
  }
  replace(process, {
    dlopen(_module: unknown, path: string) {
      throw kernel.refuse(`the native add-on ${load('path').basename(path)}`, true);
    },
  });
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
  close(binding('tls_wrap'), ['wrap'], 'TLS');
  afterLoad('tls', (tls) => {
    close(tls, ['connect'], 'TLS');
    close(tls.Server.prototype, ['listen'], 'TLS');
  });
  afterLoad('http2', () => close(binding('http2'), ['Http2Session'], 'HTTP/2'));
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
