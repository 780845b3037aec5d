// The registry entry of load-balancer.

import type { System } from '../../src/system/system.ts';
import { allAnswer, askingFor } from '../replicated/status.ts';
import { LOAD_BALANCER_BUGS } from './bugs.ts';
import { openBalancerClient } from './client.ts';
import { createLoadBalancer } from './node.ts';
import { LOAD_BALANCER_OPTIONS } from './settings.ts';

export const loadBalancer: System = {
  name: 'load-balancer',
  summary: 'Load balancers: round-robin, weighted, random or least-loaded',
  roles: ['balancer'],
  moments: [
    { name: 'work', summary: 'a request is dispatched', event: 'sends work' },
    { name: 'answer', summary: 'a request is answered', event: 'sends request_ok' },
  ],
  nodes: { default: 5, minimum: 1 },
  implementation: { kind: 'program', create: createLoadBalancer },
  workloads: ['balancing'],
  progress: 'A node is up and reaches one that takes requests.',
  bugs: LOAD_BALANCER_BUGS,
  options: LOAD_BALANCER_OPTIONS,
  openClient: openBalancerClient,
  status: askingFor(),
  isReady: allAnswer,
};
