// The runtime for a cluster that is already running.

import { assert } from '../../base/errors.ts';
import { ABILITIES, offered } from '../deployment/abilities.ts';
import type { Implementation, NodeKind } from '../implementation.ts';
import type { Capabilities, Capability, Runtime } from '../types.ts';
import type { AttachBackend } from './backend.ts';
import { hostBackend } from './host-backend.ts';
import { podBackend } from './kubernetes/pod-backend.ts';

const NOT_OURS: Capability = {
  available: false,
  reason: 'Ordeal did not start these nodes',
  remedy:
    'add a command for this fault to nemeses (docs/reference/attach.md), or pass --nemesis none',
};

export function createAttachRuntime(): Runtime {
  return {
    name: 'attach',
    async capabilities(kind) {
      const refused = Object.fromEntries(ABILITIES.map((each) => [each, NOT_OURS])) as Capabilities;
      const found = { ...refused, ...(await backendOf(kind).capabilities()) };
      return { ...refused, ...offered('attach', kind.kind, found) };
    },
    start: (spec, signal) => backendOf(spec.implementation).start(spec, signal),
  };
}

export function backendOf(nodes: Implementation | NodeKind): AttachBackend {
  const attachment = nodes.kind === 'server' ? nodes.attachment : undefined;
  assert(attachment !== undefined, 'the attach runtime is chosen only for attached nodes');
  return attachment.kind === 'hosts' ? hostBackend(attachment) : podBackend(attachment);
}
