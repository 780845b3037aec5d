// What the state machine of log-broker refuses.

import { expect, it } from 'vitest';
import { BrokerMachine, type BrokerOperation } from '../../../../systems/log-broker/machine.ts';

it('refuses a group without logs, and the member keeps those that it has', () => {
  const machine = new BrokerMachine({ sessionsMax: 10, retained: 10, bugs: new Set() });
  const ask = (sequence: number, operation: BrokerOperation) =>
    machine.apply(1 + sequence, { kind: 'operation', session: 1, sequence, operation });
  machine.apply(1, { kind: 'open-session' });
  ask(1, { f: 'send', key: 'orders', value: 7 });
  ask(2, { f: 'join', group: 'billing', keys: ['orders'] });
  const before = machine.partitions.snapshot();
  expect(ask(3, { f: 'join', group: 'billing', keys: [] })).toMatchObject({
    type: 'error',
    text: 'group billing cannot be joined without a log: name one in keys',
  });
  expect(machine.partitions.snapshot()).toEqual(before);
});
