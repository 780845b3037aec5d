// What `ordeal doctor` says of servers that are to be nodes without an engine.

import { builtFile } from '../../base/built-files.ts';
import { CapabilityError, messageOf } from '../../base/errors.ts';
import { checkClock } from '../clocks/check-clock.ts';
import { checkMount } from '../disk/capabilities.ts';
import type { DoctorCheck } from '../host/doctor-check.ts';
import { talkTo } from '../sandbox/agent.ts';
import { probeFacilities } from '../sandbox/facilities.ts';
import { runTool } from '../sandbox/run-tool.ts';
import { tryLocalMount } from './local-disk.ts';
import { end, lineOf, startDetached } from './namespace.ts';
import { findPrivilege, localTracingCapability } from './privilege.ts';

export async function checkServerStorage(): Promise<DoctorCheck> {
  const name = 'storage faults for processes';
  const privilege = await findPrivilege();
  if (privilege.kind === 'none') {
    return { name, state: 'limited', text: privilege.reason, remedy: privilege.remedy };
  }
  return await checkMount(name, tryLocalMount(privilege.kind === 'here' ? [] : privilege.prefix));
}

/** Tries a clock fault in an agent with the privileges that a run would have. Never rejects. */
export async function checkServerClocks(): Promise<DoctorCheck> {
  const privilege = await findPrivilege();
  return await checkClock('clock faults for processes', process.arch, async () => {
    if (privilege.kind === 'none') return privilege;
    const prefix = privilege.kind === 'here' ? [] : privilege.prefix;
    const child = startDetached([...prefix, process.execPath, builtFile('agent.mjs')], {});
    const agent = talkTo(lineOf(child, 'its agent exited'), 'a trial process');
    try {
      await agent.ready();
      return await agent.tryClock();
    } finally {
      agent.close();
      await end(child);
    }
  });
}

/** Compiles the tracer, unless it is cached. */
export async function checkTracer(): Promise<DoctorCheck> {
  const name = 'delayed functions';
  const capability = localTracingCapability();
  if (!capability.available) {
    return { name, state: 'limited', text: capability.reason, remedy: capability.remedy };
  }
  const { buildTracer } = await import('../sandbox/functions/build-tracer.ts');
  try {
    await buildTracer();
    return { name, state: 'ok', text: capability.mechanism };
  } catch (error) {
    const hint = error instanceof CapabilityError ? error.hint : undefined;
    const remedy = hint ?? 'check that the cache directory is writable';
    return { name, state: 'limited', text: messageOf(error), remedy };
  }
}

/** Never rejects. */
export async function checkServers(): Promise<DoctorCheck> {
  const name = 'servers as processes';
  const privilege = await findPrivilege();
  if (privilege.kind === 'none') {
    return { name, state: 'limited', text: privilege.reason, remedy: privilege.remedy };
  }
  const isRoot = privilege.kind === 'here';
  const prefix = isRoot ? ['unshare', '--net'] : privilege.prefix;
  const run = (argv: readonly string[], stdin?: string) => runTool([...prefix, ...argv], stdin);
  try {
    await run(['ip', 'link', 'add', 'bridge', 'type', 'bridge']);
  } catch (error) {
    return { name, state: 'limited', text: messageOf(error), remedy: 'install iproute2' };
  }
  const { drop } = (await probeFacilities(run, null)).found;
  const remedy = 'install iptables (on Debian: apt-get install iptables)';
  if (!drop.works) {
    return { name, state: 'limited', text: `no partitions: ${drop.reason}`, remedy };
  }
  const text = `${isRoot ? 'as root' : 'in a user namespace'}, ${drop.mechanism}`;
  return { name, state: 'ok', text };
}
