// Refuses a plan that the runtime cannot carry out, before anything is started.

import { nemesisOf } from '../../nemeses/index.ts';
import { CapabilityError } from '../base/errors.ts';
import type { FaultPlan, PlannedFault } from '../runtime/faults.ts';
import type { Capabilities, Capability, RuntimeName } from '../runtime/types.ts';
import type { Need } from './vocabulary/nemesis.ts';

/** What a runtime must be able to do to carry out a fault. */
function needsOfFault(fault: PlannedFault): readonly Need[] {
  return nemesisOf(fault.kind).needs(fault);
}

/** What a plan needs of a runtime, and what is needed `besides`, each once. */
export function needsOf(plan: FaultPlan, besides: readonly Need[] = []): readonly Need[] {
  return [...new Set([...plan.flatMap(needsOfFault), ...besides])];
}

/**
 * Throws a `CapabilityError` that names the first fault that cannot be carried out, why, and the
 * remedy; and its place, where the plan came from a file.
 */
export function checkCapabilities(
  plan: FaultPlan,
  capabilities: Capabilities,
  runtime: RuntimeName,
  file: string | null = null,
): void {
  for (const [index, fault] of plan.entries()) {
    for (const ability of needsOfFault(fault)) {
      const capability = missingFor(ability, capabilities);
      if (capability === null) continue;
      const place = file === null ? '' : `${file}: /${index}/kind `;
      throw new CapabilityError({
        message: `${place}the ${runtime} runtime does not support fault ${fault.id} (${fault.kind}): ${capability.reason}`,
        hint: capability.remedy,
      });
    }
  }
}

/** Why a runtime cannot do something; null where it can. */
export function missingFor(need: Need, capabilities: Capabilities): Lack | null {
  const capability = capabilities[need] ?? UNDECLARED[need] ?? UNKNOWN_TO_IT;
  return capability.available ? null : capability;
}

export type Lack = Extract<Capability, { readonly available: false }>;

const NO_TCP: Capability = {
  available: false,
  reason:
    'it acts on the TCP connections of servers, but these nodes exchange messages through Ordeal',
  remedy: 'use the packet and loss nemeses, which delay and drop messages',
};

const NO_FILES: Capability = {
  available: false,
  reason:
    'read-error, write-error, restore, dropsPages and files act on the files of servers, and these nodes are not servers',
  remedy:
    'use slow, failing, full, lying, bit-flip, truncate or wipe, without dropsPages and files',
};

const NO_PODS: Capability = {
  available: false,
  reason: 'it acts on pods, and these nodes do not run in Kubernetes',
  remedy: 'remove the fault, or deploy the system to Kubernetes (docs/clusters/kubernetes.md)',
};

/** Why a runtime lacks a capability that it does not mention. */
const UNDECLARED: Partial<Record<Need, Capability>> = {
  'break-exchanges': NO_TCP,
  'decode-calls': NO_TCP,
  'change-address': {
    available: false,
    reason: 'only servers in containers or in the simulator find each other by host name',
    remedy: 'use the restart nemesis, or run servers with --runtime docker or --runtime sim',
  },
  'hold-messages': {
    available: false,
    reason: 'only a simulation can hold individual messages',
    remedy: 'use --runtime sim, or the packet nemesis, which delays messages',
  },
  'watch-sends': {
    available: false,
    reason: 'only a simulation can react at the instant of a message',
    remedy: 'use --runtime sim, or the partition and power nemeses',
  },
  'limit-resources': {
    available: false,
    reason: 'simulated nodes have no CPU or memory of their own',
    remedy: 'use pause or kill, or use --runtime docker or --runtime process',
  },
  'trace-functions': {
    available: false,
    reason: 'only the functions of real servers can be traced',
    remedy: 'run servers with --runtime docker or --runtime process',
  },
  'cut-outside': NO_PODS,
  'crash-in-place': NO_PODS,
  'replace-pods': NO_PODS,
  'file-faults': NO_FILES,
  'restore-files': NO_FILES,
};

const UNKNOWN_TO_IT: Capability = {
  available: false,
  reason: 'this runtime cannot inject it',
  remedy: 'remove the fault, or use --runtime sim if the system is written for Ordeal',
};
