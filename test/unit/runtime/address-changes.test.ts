// Which servers can change their addresses, and which addresses they get.

import { expect, it } from 'vitest';
import {
  addressObstacle,
  checkAddressChanges,
} from '../../../src/runtime/deployment/address-changes.ts';
import { Deployment } from '../../../src/runtime/deployment/deployment.ts';
import { nextAddress } from '../../../src/runtime/sandbox/subnet.ts';

const withArgs = (argsOf, options = {}) => {
  const node = (place) => ({ processes: [{ args: argsOf(place) }] });
  return new Deployment({ kind: 'server', node, nodes: ['a', 'b'], options }, 'sim');
};

it("accepts names and a node's own address, but not the addresses of its peers", () => {
  expect(addressObstacle(withArgs(({ id, nodes, host }) => [host(id), ...nodes]))).toBeNull();
  expect(addressObstacle(withArgs(({ host }) => [host('a')]))?.reason).toContain('IP addresses');
});

it("uses a run's options", () => {
  const argsOf = ({ options, host }) => [options.numeric ? host('a') : 'a'];
  const check = (options) => () =>
    checkAddressChanges({ needs: ['change-address'] }, withArgs(argsOf, options));
  expect(check({})).not.toThrow();
  expect(check({ numeric: true })).toThrow('cannot change their addresses');
});

it('cycles through addresses that no other member uses', () => {
  expect(nextAddress('198.18.7.11', 7)).toBe('198.18.7.18');
  expect(nextAddress('198.18.7.249', 7)).toBe('198.18.7.11');
});
