import { describe, expect, it } from 'vitest';
import { planAddresses } from '../../../../src/runtime/deployment/address-plan.ts';
import {
  fixedHosts,
  translationRules,
} from '../../../../src/runtime/docker/network/fixed-addresses.ts';
import { networkSettingsOf } from '../../../../src/runtime/docker/network/network-settings.ts';
import { inboundRules, parseListeners } from '../../../../src/runtime/sandbox/inbound-addresses.ts';

const members = (...fixed: string[][]) =>
  fixed.map((fixedAddresses, index) => ({
    id: `n${index}`,
    address: `198.18.0.${10 + index}`,
    fixedAddresses,
    names: [`n${index}`, 'all'],
  }));

describe('fixed addresses', () => {
  it('are given to the other members while the first subnet has room', () => {
    const plan = planAddresses(['10.5.0.0/29'], members([], ['10.5.0.3'], [], [], [], []));
    expect(plan.members.map(({ fixedAddresses }) => fixedAddresses.join())).toEqual([
      '10.5.0.2',
      '10.5.0.3',
      '10.5.0.4',
      '10.5.0.5',
      '10.5.0.6',
      '',
    ]);
  });

  it.each([
    [['10.5.0.0/33'], [[]], 'expected a subnet'],
    [[], [['10.5.0.2 -j ACCEPT']], 'n0: expected a fixed address'],
    [[], [['10.5.0.2'], ['10.5.0.2']], 'n0 and n1 have the same fixed address 10.5.0.2'],
  ])('are refused: %j %j', (subnets, fixed, message) => {
    expect(() => planAddresses(subnets, members(...fixed))).toThrow(message);
  });

  it('are seen in the subnet that two members share', () => {
    const subnets = ['10.5.0.0/24', '10.6.0.0/24'];
    const plan = planAddresses(subnets, members(['10.6.0.2'], ['10.5.0.3', '10.6.0.3']));
    const [own] = plan.members;
    expect(fixedHosts(plan, own)).toEqual(['n1:10.6.0.3']);
    expect(translationRules(plan, own)).toContain('-s 198.18.0.11 -j SNAT --to-source 10.6.0.3');
  });

  it('never leave or enter a sandbox untranslated, also outside every subnet', () => {
    const plan = planAddresses(['10.5.0.0/24'], members(['10.5.0.2'], ['10.9.0.9']));
    expect(translationRules(plan, plan.members[0]).match(/.* -j DROP/g)).toEqual([
      '-A OUTPUT -o eth0 -d 10.5.0.0/24 -j DROP',
      '-A INPUT -i eth0 -s 10.5.0.0/24 -j DROP',
      '-A OUTPUT -o eth0 -d 10.9.0.9/32 -j DROP',
      '-A INPUT -i eth0 -s 10.9.0.9/32 -j DROP',
    ]);
  });

  it('lead to the address on which a server listens', () => {
    const table = [
      '  sl  local_address rem_address   st tx_queue',
      '   0: 0300060A:1B59 00000000:0000 0A 00000000:00000000',
      '   1: 0300060A:1B5A 0200060A:9C40 01 00000000:00000000',
      '   2: 00000000:1B5B 00000000:0000 0A 00000000:00000000',
      '   3: 0000000000000000FFFF00000B0012C6:1B5C 00000000000000000000000000000000:0000 0A 0',
    ].join('\n');
    const rules = inboundRules(
      ['10.5.0.3', '10.6.0.3', '198.18.0.11'],
      parseListeners('tcp', table),
    );
    expect(rules.match(/(?<=-A ordeal-inbound ).*/g)).toEqual([
      '-p tcp --dport 7001 -j DNAT --to-destination 10.6.0.3',
      '-p tcp --dport 7004 -j DNAT --to-destination 198.18.0.11',
      '-j DNAT --to-destination 10.5.0.3',
    ]);
  });
});

describe("a sandbox's settings", () => {
  it("prefer a service's own hosts, and keep its connections off the relay's ports", () => {
    const sysctls = {
      'kernel.msgmax': '1',
      'net.ipv4.ip_local_port_range': '1024 65535',
      'net.ipv4.ip_local_reserved_ports': '8080',
    };
    const container = { extraHosts: ['db:10.0.0.1'], sysctls };
    expect(networkSettingsOf([{ container }], ['db:10.5.0.2', 'app:10.5.0.3'])).toEqual({
      extraHosts: ['db:10.0.0.1', 'app:10.5.0.3'],
      sysctls: {
        'net.ipv4.ip_local_port_range': '1024 65535',
        'net.ipv4.ip_local_reserved_ports': '8080,10000-19999,61000-62999',
      },
    });
  });
});
