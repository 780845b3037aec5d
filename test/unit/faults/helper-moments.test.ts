// A helper service may log the text of a moment, but cannot be the target of a fault.

import { expect, it } from 'vitest';
import { Moments } from '../../../src/faults/moments.ts';
import { NodeEvents } from '../../../src/runtime/observation/node-events.ts';
import { createLogObservation } from '../../../src/runtime/sandbox/abilities/observation.ts';

it.each([
  ['there', 'n1'],
  ['leader', 'helper'],
])('a fault with the target %s fires at the line of %s', async (select, expected) => {
  const events = new NodeEvents();
  const moments = new Moments({ nodes: ['n1'], observation: createLogObservation(events) }, []);
  const fault = { id: 'm1', moment: 'logs ready', targets: { select } };
  const fired = moments.before({ type: 'inject', fault }, new AbortController().signal);
  for (const node of ['helper', 'n1']) events.happened(node, 'logs', 'ready');
  expect(await fired).toBe(expected);
});
