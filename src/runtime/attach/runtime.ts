// The runtimes for nodes that Ordeal does not start itself: a running cluster, or deployed pods.

import { assert } from '../../base/errors.ts';
import { ABILITIES, offered } from '../deployment/abilities.ts';
import type { Implementation, NodeKind } from '../implementation.ts';
import type { Capabilities, Capability, Runtime } from '../types.ts';
import type { AttachBackend } from './backend.ts';
import { hostBackend } from './host-backend.ts';
import { deploymentBackend } from './kubernetes/namespace/deployment-backend.ts';
import { podBackend } from './kubernetes/pod-backend.ts';

const NOT_OURS: Capability = {
  available: false,
  reason: 'Ordeal did not start these nodes',
  remedy:
    'add a command for this fault to nemeses (docs/reference/attach.md), or pass --nemesis none',
};

export function createAttachRuntime(name: 'attach' | 'kubernetes'): Runtime {
  return {
    name,
    async capabilities(kind) {
      const { capabilities, otherwise = NOT_OURS } = backendOf(kind);
      const refused = Object.fromEntries(
        ABILITIES.map((each) => [each, otherwise]),
      ) as Capabilities;
      const found = { ...refused, ...(await capabilities()) };
      return { ...refused, ...offered(name, kind.kind, found) };
    },
    start: (spec, signal) => backendOf(spec.implementation).start(spec, signal),
  };
}

export function backendOf(nodes: Implementation | NodeKind): AttachBackend {
  const attachment = nodes.kind === 'server' ? nodes.attachment : undefined;
  assert(attachment !== undefined, 'the attach runtime is chosen only for attached nodes');
  if (attachment.kind === 'hosts') return hostBackend(attachment);
  return attachment.kind === 'deployment' ? deploymentBackend(attachment) : podBackend(attachment);
}
