// Which servers can change their addresses, and which addresses they get.

import { expect, it } from 'vitest';
import {
  addressObstacle,
  checkAddressChanges,
} from '../../../src/runtime/deployment/address-changes.ts';
import { nextAddress } from '../../../src/runtime/sandbox/subnet.ts';

const withArgs = (argsOf) => ({
  kind: 'server',
  node: (place) => ({ processes: [{ args: argsOf(place) }] }),
});

it("accepts names and a node's own address, but not the addresses of its peers", () => {
  expect(
    addressObstacle(
      withArgs(({ id, nodes, host }) => [host(id), ...nodes]),
      'sim',
    ),
  ).toBeNull();
  expect(
    addressObstacle(
      withArgs(({ host }) => [host('n1')]),
      'sim',
    )?.reason,
  ).toContain('IP addresses');
});

it("checks again with a run's options", () => {
  const implementation = withArgs(({ options, host }) => [options.numeric ? host('n1') : 'n1']);
  const spec = {
    implementation,
    nodes: ['n1', 'n2'],
    options: { numeric: true },
    needs: ['change-address'],
  };
  expect(() => checkAddressChanges(spec, 'docker')).toThrow('cannot change their addresses');
});

it('cycles through addresses that no other member uses', () => {
  expect(nextAddress('198.18.7.11', 7)).toBe('198.18.7.18');
  expect(nextAddress('198.18.7.249', 7)).toBe('198.18.7.11');
});
