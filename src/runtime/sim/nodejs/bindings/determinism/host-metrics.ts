// Describes the same idle machine on every host, through `process`, `os`, `v8` and `navigator`.

import { accountOf } from '../../accounts.ts';
import { binding, type Internal, load, replace } from '../internals.ts';
import type { Kernel } from '../kernel.ts';
import { LOCALE } from './locale.ts';
import { afterLoad, beforeLoad, hasBuiltin, wrap } from './patching.ts';

const MIB = 2 ** 20;
const TOTAL_BYTES = 8192 * MIB;
const FREE_BYTES = 4096 * MIB;
const HEAP_LIMIT_BYTES = 4096 * MIB;
const USAGE = {
  rss: 96 * MIB,
  heapTotal: 64 * MIB,
  heapUsed: 32 * MIB,
  external: MIB,
  arrayBuffers: 0,
};

export function installHostMetrics(kernel: Kernel): void {
  const cpuUsage = (): NodeJS.CpuUsage => ({ user: 0, system: 0 });
  replace(process, {
    memoryUsage: Object.assign(() => ({ ...USAGE }), { rss: () => USAGE.rss }),
    availableMemory: () => FREE_BYTES,
    constrainedMemory: () => 0,
    cpuUsage,
    threadCpuUsage: cpuUsage,
  });
  wrap(process, 'resourceUsage', (call) => ({ ...zeroed(call()), maxRSS: USAGE.rss / 1024 }));
  beforeLoad('os', () => installOs(kernel));
  afterLoad('os', (os) => wrap(os, 'userInfo', (_call, [options]) => userInfo(kernel, options)));
  afterLoad('v8', (v8) => installV8(kernel, v8));
  if (hasBuiltin('internal/navigator')) {
    afterLoad('internal/navigator', ({ Navigator }) =>
      Object.defineProperties(Navigator.prototype, {
        hardwareConcurrency: { get: () => 1 },
        language: { get: () => LOCALE },
      }),
    );
  }
}

function installOs(kernel: Kernel): void {
  const native = binding('os');
  const [type, , , machine] = native.getOSInformation();
  let priority = 0;
  replace(native, {
    getHostname: () => kernel.hostname,
    getOSInformation: () => [type, 'simulated', '6.0.0', machine],
    getUptime: () => kernel.startNs / 1e9 + kernel.monotonicMs() / 1000,
    getLoadAvg: (averages: Float64Array) => averages.fill(0),
    getTotalMem: () => TOTAL_BYTES,
    getFreeMem: () => FREE_BYTES,
    getAvailableParallelism: () => 1,
    // Model, MHz, and the user, nice, system, idle and interrupt times.
    getCPUs: () => ['Simulated CPU', 3000, 0, 0, 0, 1000 + Math.floor(kernel.monotonicMs()), 0],
    // Name, address, netmask, family, MAC address, whether it is internal, and scope.
    getInterfaceAddresses: () =>
      [
        ['lo', '127.0.0.1', '255.0.0.0', 'IPv4', '00:00:00:00:00:00', true, -1],
        ['eth0', kernel.ip, '255.0.0.0', 'IPv4', macAddressOf(kernel.ip), false, -1],
      ].flat(),
    getHomeDirectory: () => process.env.HOME ?? kernel.account.homedir,
    getPriority: () => priority,
    setPriority: (_pid: number, value: number) => {
      priority = value;
      return 0;
    },
  });
}

function userInfo({ account }: Kernel, options?: { readonly encoding?: string }): object {
  const uid = process.geteuid?.();
  const user = accountOf(String(uid === account.uid ? (account.username ?? uid) : uid));
  if (user.username === null) {
    throw new (load('internal/errors').codes.ERR_SYSTEM_ERROR)({
      errno: binding('uv').UV_ENOENT,
      code: 'ENOENT',
      message: 'no such file or directory',
      syscall: 'uv_os_get_passwd',
    });
  }
  const encode = (text: string): string | Buffer =>
    options?.encoding === 'buffer' ? Buffer.from(text) : text;
  return {
    ...user,
    username: encode(user.username),
    homedir: encode(user.homedir),
    shell: encode(user.shell),
  };
}

function macAddressOf(ip: string): string {
  const bytes = ip.split('.').map((byte) => Number(byte).toString(16).padStart(2, '0'));
  return ['02', '42', ...bytes].join(':');
}

function installV8(kernel: Kernel, v8: Internal): void {
  wrap(v8, 'getHeapStatistics', (call) => ({
    ...zeroed(call()),
    total_heap_size: USAGE.heapTotal,
    total_physical_size: USAGE.heapTotal,
    total_available_size: HEAP_LIMIT_BYTES - USAGE.heapUsed,
    used_heap_size: USAGE.heapUsed,
    heap_size_limit: HEAP_LIMIT_BYTES,
    external_memory: USAGE.external,
  }));
  wrap(v8, 'getHeapSpaceStatistics', (call) => call().map(zeroed));
  wrap(v8, 'getHeapCodeStatistics', (call) => zeroed(call()));
  for (const name of [
    'getCppHeapStatistics',
    'getHeapSnapshot',
    'queryObjects',
    'startCpuProfile',
    'startHeapProfile',
  ]) {
    if (!(name in v8)) continue;
    wrap(v8, name, () => {
      throw kernel.refuse(`v8.${name}`);
    });
  }
  wrap(v8.GCProfiler.prototype, 'start', () => {
    throw kernel.refuse('v8.GCProfiler');
  });
}

function zeroed(metrics: object): object {
  return Object.fromEntries(
    Object.entries(metrics).map(([name, value]) => [name, typeof value === 'number' ? 0 : value]),
  );
}
