// The schemas of `kubernetes` and `attach`, and of the commands that inject faults with `attach`.

import { AGENT_IMAGE } from '../../base/agent-image.ts';
import type { JsonObject } from '../../base/json.ts';
import { text } from '../../schema/text.ts';

const ports: JsonObject = {
  type: 'array',
  items: { type: 'integer', minimum: 1, maximum: 65_535 },
  minItems: 1,
  uniqueItems: true,
  description: 'the ports that clients use; the first is the default',
};

const context = text('the kubectl context; there is no default');

const pods: JsonObject = {
  selector: text('a label selector, such as app=etcd'),
  count: {
    type: 'integer',
    minimum: 1,
    maximum: 99,
    description: 'how many pods the selector must match; default: 3',
  },
  container: text("the server's container; default: the pod's default container"),
  agentImage: text(`the image of Ordeal's agent; default: ${AGENT_IMAGE}`),
};

const kubernetes: JsonObject = {
  type: 'object',
  description: 'instead of nodes: the pods of a selector',
  additionalProperties: false,
  required: ['context', 'namespace', 'selector'],
  properties: {
    context,
    namespace: text('the namespace of the pods; there is no default'),
    ...pods,
  },
};

export const kubernetesSchema: JsonObject = {
  type: 'object',
  description: 'pods that a command deploys into a fresh namespace; an alternative to compose',
  additionalProperties: false,
  required: ['context', 'deploy', 'selector', 'ports'],
  properties: {
    context,
    deploy: text(
      "a shell command, such as helm install db ./chart; it runs in the config's directory, and may contain {namespace} and {context}",
    ),
    ...pods,
    ports,
    hostPID: {
      type: 'boolean',
      description:
        'true permits one pod on each machine that sees its processes; crashes and pauses need it',
    },
    service: text('the Service through which clients connect; default: they connect to each pod'),
  },
};

export const attachSchema: JsonObject = {
  type: 'object',
  description: 'a cluster that is already running, for --runtime attach; an alternative to compose',
  additionalProperties: false,
  required: ['ports'],
  properties: {
    nodes: {
      type: 'object',
      minProperties: 1,
      additionalProperties: { type: 'string' },
      description: 'HOST or HOST:PORT by node name; PORT replaces the first of ports',
    },
    kubernetes,
    ports,
  },
};

export const commandNemesesSchema: JsonObject = {
  type: 'array',
  description: 'with attach: faults that shell commands on this machine inject',
  items: {
    type: 'object',
    additionalProperties: false,
    required: ['name', 'inject'],
    properties: {
      name: text('the name for --nemesis'),
      inject: text('the command that starts the fault; may contain {node} and {host}'),
      heal: text('the command that ends the fault; omit it if the fault ends by itself'),
      evidence: text(
        'a command that succeeds while the fault is active; default: the node must stop responding or change its role',
      ),
      targets: {
        enum: ['one', 'leader', 'follower', 'minority', 'majority', 'all'],
        description: 'the nodes for which the commands run; default: one',
      },
      duration: text(
        'the time from the start of inject until heal, such as 20s; default: 2s to 4s',
      ),
      deposesLeader: {
        type: 'boolean',
        description: 'true if a leader with this fault is replaced; the run then tests a failover',
      },
    },
  },
};
