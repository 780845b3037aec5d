// The fields of Kubernetes objects that `ordeal init` reads from a deployed namespace.

export type Labels = Readonly<Record<string, string>>;

export interface Metadata {
  readonly name: string;
  readonly namespace?: string;
  readonly labels?: Labels;
  readonly annotations?: Labels;
  readonly ownerReferences?: readonly {
    readonly kind: string;
    readonly name: string;
    readonly controller?: boolean;
  }[];
}

interface Reference {
  readonly name: string;
}

interface KeyReference extends Reference {
  readonly key: string;
}

interface Probe {
  readonly exec?: { readonly command?: readonly string[] };
  readonly httpGet?: { readonly port: number | string };
  readonly tcpSocket?: { readonly port: number | string };
}

export interface ContainerSpec {
  readonly name: string;
  readonly image: string;
  readonly command?: readonly string[];
  readonly args?: readonly string[];
  readonly env?: readonly {
    readonly name: string;
    readonly value?: string;
    readonly valueFrom?: {
      readonly secretKeyRef?: KeyReference;
      readonly configMapKeyRef?: KeyReference;
      readonly fieldRef?: { readonly fieldPath: string };
    };
  }[];
  readonly envFrom?: readonly {
    readonly prefix?: string;
    readonly secretRef?: Reference;
    readonly configMapRef?: Reference;
  }[];
  readonly ports?: readonly {
    readonly name?: string;
    readonly containerPort: number;
    readonly protocol?: string;
  }[];
  readonly volumeMounts?: readonly {
    readonly name: string;
    readonly mountPath: string;
    readonly subPath?: string;
  }[];
  readonly readinessProbe?: Probe;
}

export interface Projection {
  readonly name?: string;
  readonly secretName?: string;
  readonly items?: readonly { readonly key: string; readonly path: string }[];
}

export interface VolumeSource {
  readonly configMap?: Projection;
  readonly secret?: Projection;
}

export interface PodObject {
  readonly metadata: Metadata;
  readonly spec: {
    readonly hostNetwork?: boolean;
    readonly containers: readonly ContainerSpec[];
    readonly initContainers?: readonly ContainerSpec[];
    readonly volumes?: readonly (VolumeSource & {
      readonly name: string;
      readonly projected?: { readonly sources?: readonly VolumeSource[] };
      readonly persistentVolumeClaim?: object;
    })[];
  };
  readonly status?: { readonly podIP?: string };
}

/** A StatefulSet or a ReplicaSet. */
export interface ControllerObject {
  readonly kind: string;
  readonly metadata: Metadata;
  readonly spec: {
    readonly selector?: { readonly matchLabels?: Labels };
    readonly podManagementPolicy?: string;
  };
}

export interface ServiceObject {
  readonly metadata: Metadata;
  readonly spec: {
    readonly clusterIP?: string;
    readonly selector?: Labels;
    readonly ports?: readonly {
      readonly port: number;
      readonly targetPort?: number | string;
      readonly protocol?: string;
    }[];
  };
}

/** By the name of a ConfigMap or Secret, and then by key. */
export type KeyedValues = ReadonlyMap<string, ReadonlyMap<string, string>>;

/** A namespace whose pods are all ready. */
export interface NamespaceContent {
  readonly name: string;
  readonly pods: readonly PodObject[];
  readonly controllers: readonly ControllerObject[];
  readonly services: readonly ServiceObject[];
  readonly configMaps: KeyedValues;
  readonly secrets: KeyedValues;
}

export function hasLabels({ metadata }: PodObject, labels: Labels): boolean {
  return Object.entries(labels).every(([key, value]) => metadata.labels?.[key] === value);
}

export function defaultContainer({ metadata, spec }: PodObject): string | undefined {
  const annotated = metadata.annotations?.['kubectl.kubernetes.io/default-container'];
  return annotated ?? spec.containers[0]?.name;
}
