// Puts the fixed addresses and the published ports of a run in force in one sandbox.

import { CapabilityError, messageOf } from '../../../base/errors.ts';
import type { AddressedMember, AddressPlan } from '../../deployment/address-plan.ts';
import type { Agent } from '../../sandbox/agent.ts';
import { type Firewall, restore } from '../../sandbox/facilities.ts';
import { publishedRules, publishedSetUp } from '../../sandbox/published-ports.ts';
import type { NodePlace } from '../nodes/container-specs.ts';
import { addressCommands, translationRules } from './fixed-addresses.ts';

/** Does nothing where the run has neither. */
export async function translateAddresses(
  agent: Agent,
  { image, network }: NodePlace,
  plan: AddressPlan,
  own: AddressedMember,
): Promise<void> {
  const { firewall } = image.facilities;
  if (plan.hostGateway !== undefined)
    await publishPorts(
      agent,
      firewall,
      publishedSetUp(plan.hostGateway) + publishedRules(plan.members),
    );
  if (plan.members.every(({ fixedAddresses }) => fixedAddresses.length === 0)) return;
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

export async function publishPorts(agent: Agent, firewall: Firewall, rules: string): Promise<void> {
  try {
    if (firewall === null) throw new Error('iptables does not work in the sandbox');
    await agent.run(restore(firewall), rules);
  } catch (cause) {
    throw new CapabilityError({
      message: `host.docker.internal cannot lead to the published ports: ${messageOf(cause)}`,
      hint: 'this needs iptables and a kernel with NAT: run `ordeal doctor`, or replace that name with service names and container ports',
      cause,
    });
  }
}
