// Decides whether functions can be traced, without compiling or starting anything.

import type { Capability } from '../../types.ts';

export interface TracingSetup {
  /** This machine, in the notation of Node.js: `linux/x64`. It compiles the tracer. */
  readonly host: string;
  /** Of the servers' machine, in the notation of Docker or Node.js. */
  readonly architecture: string;
  readonly hasEmulatedNode?: boolean;
  /** The value of kernel.yama.ptrace_scope on the servers' machine, if known. */
  readonly ptraceScope?: string;
}

export const THIS_HOST = `${process.platform}/${process.arch}`;
const ON_LINUX = 'run Ordeal and the servers on x86-64 Linux';
/** With a lower value, the agent's CAP_SYS_PTRACE is sufficient. */
const NO_ATTACH = '3';

export function tracingCapability(setup: TracingSetup): Capability {
  const { host, architecture, hasEmulatedNode, ptraceScope } = setup;
  const lack = (reason: string, remedy: string): Capability => ({
    available: false,
    reason,
    remedy,
  });
  if (!['amd64', 'x64'].includes(architecture)) {
    return lack(
      `tracing functions requires x86-64, but the servers run on ${architecture}`,
      ON_LINUX,
    );
  }
  if (host !== 'linux/x64') {
    return lack(
      `the tracer must be compiled on x86-64 Linux, but this machine is ${host}`,
      ON_LINUX,
    );
  }
  if (hasEmulatedNode) {
    return lack('the functions of an emulated node cannot be traced', 'use images for amd64');
  }
  if (ptraceScope === NO_ATTACH) {
    return lack(
      'the kernel forbids tracing (kernel.yama.ptrace_scope is 3)',
      'set it to 2 or less in /etc/sysctl.d, and reboot',
    );
  }
  return { available: true, mechanism: 'ptrace breakpoints', onRequestOnly: true };
}
