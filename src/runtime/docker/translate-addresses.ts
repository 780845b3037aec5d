// Puts the fixed addresses of a run in force in one sandbox.

import { CapabilityError, messageOf } from '../../base/errors.ts';
import type { AddressedMember, AddressPlan } from '../deployment/address-plan.ts';
import type { Agent } from '../sandbox/agent.ts';
import { restore } from '../sandbox/facilities.ts';
import type { NodePlace } from './container-specs.ts';
import { addressCommands, translationRules } from './fixed-addresses.ts';

/** Does nothing where the run has no fixed addresses. */
export async function translateAddresses(
  agent: Agent,
  { image, network }: NodePlace,
  plan: AddressPlan,
  own: AddressedMember,
): Promise<void> {
  if (plan.members.every(({ fixedAddresses }) => fixedAddresses.length === 0)) return;
  const { firewall } = image.facilities;
  try {
    if (firewall === null) throw new Error('iptables does not work in its sandbox');
    await agent.run(['ip', '-batch', '-'], addressCommands(plan, own, network.subnet));
    await agent.run(restore(firewall), translationRules(plan, own));
    if (own.fixedAddresses.length === 0) return;
    const addresses = [...own.fixedAddresses, own.address];
    await agent.followListeners({ restore: restore(firewall), addresses });
  } catch (cause) {
    throw new CapabilityError({
      message: `${own.id} cannot be given fixed addresses: ${messageOf(cause)}`,
      hint: 'fixed addresses need iptables and iproute2 on this machine, and a kernel with NAT: run `ordeal doctor`',
      cause,
    });
  }
}
