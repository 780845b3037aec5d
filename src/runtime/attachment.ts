// Where Ordeal finds nodes that it does not start itself: by address, or as pods.

import type { NodeId } from '../node/types.ts';

export type Attachment = HostAttachment | PodAttachment | PodDeployment;

/** Port numbers by name. The first must accept connections while the node is up. */
type NamedPorts = Readonly<Record<string, number>>;

/** Servers that this machine can reach. */
export interface HostAttachment {
  readonly kind: 'hosts';
  readonly nodes: Readonly<Record<NodeId, { readonly host: string; readonly ports: NamedPorts }>>;
}

/** One value of a Kubernetes Secret in the namespace of the pods. */
export interface SecretKey {
  readonly secret: string;
  readonly key: string;
}

/** The pods of a selector. In the order of their names, they are the nodes `n1`, `n2` … */
export interface PodSelection {
  readonly context: string;
  readonly selector: string;
  readonly ports: NamedPorts;
  /** The container that runs the server. Default: the pod's default container. */
  readonly container?: string;
  /** The image of Ordeal's agent. */
  readonly agentImage: string;
  /** The values that `Servers.secret` provides. A missing one fails the start. */
  readonly secrets?: readonly SecretKey[];
}

/** Pods that are already running, for the runtime `attach`. */
export interface PodAttachment extends PodSelection {
  readonly kind: 'kubernetes';
  readonly namespace: string;
}

/** Pods that a command deploys into a fresh namespace, for the runtime `kubernetes`. */
export interface PodDeployment extends PodSelection {
  readonly kind: 'deployment';
  /** A shell command, which may contain `{namespace}` and `{context}`. */
  readonly deploy: string;
  /** The working directory of that command. */
  readonly folder: string;
  /** The user's consent to pods that see the processes of their machines. Signals need them. */
  readonly hostPID: boolean;
  /**
   * A Service for the clients. It is the last node, under this name: a pod of Ordeal's, from which
   * connections go to the Service's address.
   */
  readonly service?: string;
}

/** The only runtime that can run these nodes. */
export function runtimeOf({ kind }: Attachment): 'attach' | 'kubernetes' {
  return kind === 'deployment' ? 'kubernetes' : 'attach';
}
