// Adapts a system to nodes that Ordeal does not start: its default nemeses and, if the nodes outlive
// its runs, custom faults that are journalled and must show an effect.

import { existsSync, rmSync } from 'node:fs';
import { sleep } from '../../base/clock.ts';
import { messageOf } from '../../base/errors.ts';
import type { NodeId } from '../../node/types.ts';
import {
  hasCustomNemeses,
  POD_NEMESES,
  SIGNALLED_POD_NEMESES,
} from '../../system/application-nemeses.ts';
import type { NodeAccess } from '../../system/node-access.ts';
import type { OwnFault } from '../../system/own-fault.ts';
import type { System } from '../../system/system.ts';
import type { AttachDefinition, KubernetesDefinition } from '../definition.ts';
import { type HealEntry, journalHeal, pendingHeals, pendingText } from './heal-journal.ts';
import { COMMAND_MS } from './run-command.ts';

const STATUS = { timeoutMs: 1_000, pauseMs: 50 };

export function deployedSystem(system: System, { kubernetes }: KubernetesDefinition): System {
  const usualNemeses = kubernetes.hostPID ? SIGNALLED_POD_NEMESES : POD_NEMESES;
  return {
    // A pod takes longer to return than a fault lasts.
    faultSchedule: 'sequential',
    ...system,
    lacksRelay: true,
    ...(!hasCustomNemeses(system) && { usualNemeses }),
  };
}

export function attachedSystem(
  system: System,
  { attach }: AttachDefinition,
  directory: string,
): System {
  const unhealed = new Set<string>();
  const faults = (system.faults ?? []).map((fault) => ({
    ...journalled(observed(fault, system), { system: system.name, directory }, unhealed),
    // Healing may first have to wait for the injection.
    timeoutMs: 2 * COMMAND_MS,
  }));
  const names = [...(attach.kubernetes ? POD_NEMESES : []), ...faults.map(({ name }) => name)];
  return {
    // One command could undo the fault of another, and a pod takes longer to return than a fault lasts.
    ...(names.length > 0 && { faultSchedule: 'sequential' }),
    ...system,
    lacksRelay: true,
    faults,
    ...(names.length > 0 && !hasCustomNemeses(system) && { usualNemeses: names }),
  };
}

/** A command for the wrong host succeeds too, so by default the node's status must change. */
function observed(fault: OwnFault, system: System): OwnFault {
  if (fault.evidence !== undefined) return withBaseline(fault, fault.evidence);
  const affected = new Set<NodeId>();
  const timeoutMs = Math.max(STATUS.timeoutMs, system.statusTimeoutMs ?? 0);
  const roleOf = async (access: NodeAccess): Promise<string | undefined> =>
    (await system.status(access, timeoutMs).catch(() => null))?.role;
  const watch = async (
    access: NodeAccess,
    before: string | undefined,
    signal: AbortSignal,
  ): Promise<void> => {
    for (let usual = before; !signal.aborted; await sleep(access.clock, STATUS.pauseMs, signal)) {
      const role = await roleOf(access);
      // A node that only returns from an earlier fault shows nothing about this one.
      usual ??= role;
      // One failed request may be chance.
      const hasChanged = role !== usual && (await roleOf(access)) !== usual;
      if (hasChanged && !signal.aborted) return void affected.add(access.node);
    }
  };
  return {
    ...fault,
    async inject(access, value, signal) {
      affected.delete(access.node);
      void watch(access, await roleOf(access), signal);
      return fault.inject(access, value, signal);
    },
    async evidence({ node }) {
      if (affected.has(node)) return true;
      throw new Error(
        `its status never changed; if that is expected, add evidence to ${fault.name}`,
      );
    },
  };
}

/** Evidence counts on a node only if it was once false there before an injection. */
function withBaseline(fault: OwnFault, evidence: NonNullable<OwnFault['evidence']>): OwnFault {
  const wasFalse = new Set<NodeId>();
  return {
    ...fault,
    async inject(access, value, signal) {
      const { node } = access;
      if (!wasFalse.has(node) && !(await evidence(access, value, signal).catch(() => false)))
        wasFalse.add(node);
      signal.throwIfAborted();
      return fault.inject(access, value, signal);
    },
    async evidence(access, value, signal) {
      if (wasFalse.has(access.node)) return evidence(access, value, signal);
      throw new Error(`the evidence of ${fault.name} was already true before the injection`);
    },
  };
}

/** A further fault on top of one that an earlier process left could cause an outage. */
function checkEarlierRuns({ system, directory }: Pick<HealEntry, 'system' | 'directory'>): void {
  const pending = pendingHeals((text) => {
    throw new Error(`${text}; check that no earlier fault is active, and then delete that file`);
  });
  const left = pending.find(
    (each) => !each.isRunning && each.system === system && each.directory === directory,
  );
  if (left !== undefined)
    throw new Error(`from an earlier run, ${pendingText(left)} (then delete ${left.file})`);
}

/** `unhealed` are the entries whose heal failed. A further fault could then cause an outage. */
function journalled(
  fault: OwnFault,
  origin: Pick<HealEntry, 'system' | 'directory'>,
  unhealed: Set<string>,
): OwnFault {
  const { heal } = fault;
  const active = new Map<string, { readonly entry: HealEntry; readonly file: string }>();
  return {
    ...fault,
    async inject(access, value, signal) {
      if ([...unhealed].some(existsSync)) throw new Error('an earlier fault could not be healed');
      checkEarlierRuns(origin);
      const { node } = access;
      const command = fault.commands?.(node, access.host(node)).heal ?? null;
      const entry = { ...origin, nemesis: fault.name, node, command };
      if (heal) active.set(JSON.stringify([node, value]), { entry, file: journalHeal(entry) });
      return fault.inject(access, value, signal);
    },
    async heal(access, value, signal) {
      const key = JSON.stringify([access.node, value]);
      const pending = active.get(key);
      if (pending === undefined) return;
      active.delete(key);
      const giveUp = (): void => void unhealed.add(pending.file);
      signal.addEventListener('abort', giveUp);
      try {
        await heal?.(access, value, signal);
      } catch (cause) {
        giveUp();
        throw new Error(`${messageOf(cause)}; ${pendingText(pending.entry)}`, { cause });
      }
      rmSync(pending.file, { force: true });
    },
  };
}
