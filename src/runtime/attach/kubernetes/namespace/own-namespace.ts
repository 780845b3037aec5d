// A namespace that Ordeal has created. Only this class adds finalizers, deletes claims, begins
// rollouts and creates pods, and it first checks the namespace's label and UID.

import { delimiter, resolve } from 'node:path';
import { HarnessError, InputError, messageOf } from '../../../../base/errors.ts';
import { ownerName } from '../../../../base/host/owner.ts';
import { randomSeed } from '../../../../base/random.ts';
import { Kubectl } from '../../../host/kubectl.ts';
import type { Pod } from '../pods.ts';
import {
  forgetNamespace,
  journalledNamespaces,
  journalNamespace,
  type NamespaceEntry,
} from './journal.ts';

export const OWNER_LABEL = 'dev.ordeal/namespace';
/** It keeps a deleted pod's name taken, so that its controller cannot replace it. */
export const FINALIZER = 'dev.ordeal/held';

interface Namespace {
  readonly metadata: Pick<Pod['metadata'], 'name' | 'uid' | 'labels' | 'deletionTimestamp'>;
}

export class OwnNamespace {
  readonly kubectl: Kubectl;
  #entry: NamespaceEntry;

  constructor(entry: NamespaceEntry) {
    const { context, name, kubeconfig } = entry;
    this.#entry = entry;
    this.kubectl = new Kubectl([`--context=${context}`, `--namespace=${name}`], {
      KUBECONFIG: kubeconfig,
    });
  }

  static async create(context: string, run: string | null): Promise<OwnNamespace> {
    const token = [randomSeed(), randomSeed()].map((each) => each.toString(36)).join('');
    const name = `ordeal-${token.slice(0, 8)}`;
    const paths = process.env['KUBECONFIG']?.split(delimiter).filter(Boolean);
    const kubeconfig = paths?.map((path) => resolve(path)).join(delimiter);
    const entry = { name, context, kubeconfig, token, owner: ownerName(), run };
    const namespace = new OwnNamespace(entry);
    journalNamespace(entry);
    await Promise.all([namespace.#create(), namespace.#forgetEarlier()]);
    return namespace;
  }

  get name(): string {
    return this.#entry.name;
  }

  get context(): string {
    return this.#entry.context;
  }

  get kubeconfig(): string | undefined {
    return this.#entry.kubeconfig;
  }

  async #create(): Promise<void> {
    const { name, context, token } = this.#entry;
    // The agent needs NET_ADMIN, which the other Pod Security levels refuse.
    const labels = { [OWNER_LABEL]: token, 'pod-security.kubernetes.io/enforce': 'privileged' };
    const input = JSON.stringify({
      apiVersion: 'v1',
      kind: 'Namespace',
      metadata: { name, labels },
    });
    const words = ['create', '--filename=-', '--output=jsonpath={.metadata.uid}'];
    const { stdout: uid, failure } = await this.kubectl.call(words, { input });
    if (failure === null) return this.#record({ uid });
    // The request may have succeeded without a response.
    await this.remove();
    throw new InputError({
      message: `cannot create a namespace in context ${context}: ${failure}`,
      hint: '`ordeal run --dry-run` prints the rights that a run needs',
    });
  }

  /** A run does not wait for the end of its namespace's deletion, so the next one tidies the journal. */
  async #forgetEarlier(): Promise<void> {
    const { context, kubeconfig } = this.#entry;
    const deleted = journalledNamespaces(() => undefined).filter(
      (each) => each.isDeleted && each.context === context && each.kubeconfig === kubeconfig,
    );
    if (deleted.length === 0) return;
    const names = deleted.map(({ name }) => name);
    const words = ['get', 'namespaces', ...names, '--ignore-not-found', '--output=name'];
    const { stdout, failure } = await this.kubectl.call(words);
    for (const entry of failure === null ? deleted : [])
      if (!stdout.includes(entry.name)) forgetNamespace(entry);
  }

  #record(fields: Partial<NamespaceEntry>): void {
    this.#entry = { ...this.#entry, ...fields };
    journalNamespace(this.#entry);
  }

  /** False if the namespace is gone, or if another one has its name. */
  async exists(): Promise<boolean> {
    const { name, token } = this.#entry;
    const words = ['get', 'namespace', name, '--ignore-not-found'];
    const found = await this.kubectl.json<Namespace>(words);
    const { uid = found?.metadata.uid } = this.#entry;
    return found?.metadata.labels?.[OWNER_LABEL] === token && found.metadata.uid === uid;
  }

  async verify(): Promise<void> {
    if (await this.exists()) return;
    throw new HarnessError({
      message: `namespace ${this.name} is no longer the one that Ordeal created, so Ordeal leaves it unchanged`,
      hint: 'the deploy command must not delete, replace or relabel its namespace',
    });
  }

  async #change(action: string, words: readonly string[], input = ''): Promise<void> {
    await this.verify();
    await this.kubectl.require(action, words, { input });
  }

  create(what: string, manifest: object): Promise<void> {
    return this.#change(`create ${what}`, ['create', '--filename=-'], JSON.stringify(manifest));
  }

  hold(pods: readonly string[]): Promise<void> {
    return this.#change(`hold pod ${pods.join(', ')}`, patchWords(pods, 'finalizers'));
  }

  /** Removes only Ordeal's finalizer, so it needs no check. A pod that is gone is no failure. */
  async release(pods: readonly string[]): Promise<void> {
    if (pods.length === 0) return;
    const words = patchWords(pods, '$deleteFromPrimitiveList/finalizers');
    const { failure } = await this.kubectl.call(words);
    if (failure === null || failure.includes('(NotFound)')) return;
    throw new HarnessError({ message: `cannot release pod ${pods.join(', ')}: ${failure}` });
  }

  deleteClaims(claims: readonly string[]): Promise<void> {
    const words = ['delete', 'persistentvolumeclaims', ...claims, '--wait=false'];
    return this.#change(`delete the claim ${claims.join(', ')}`, words);
  }

  /** Each of `workloads` is like `statefulset/db`. */
  rollOut(workloads: readonly string[]): Promise<void> {
    return this.#change(`restart ${workloads.join(', ')}`, ['rollout', 'restart', ...workloads]);
  }

  /** Deletes it and its pods, without waiting for the rest. Never rejects; returns what is left. */
  async remove(): Promise<readonly string[]> {
    const { name, context } = this.#entry;
    try {
      if (await this.exists()) await this.#delete();
      else forgetNamespace(this.#entry);
      return [];
    } catch (error) {
      return [`namespace ${name} of context ${context} (${messageOf(error)})`];
    }
  }

  async #delete(): Promise<void> {
    const { kubectl, name } = this;
    // First, because no controller can create a pod in a namespace that is being deleted.
    await kubectl.require('delete it', ['delete', 'namespace', name, '--wait=false']);
    const pods = await kubectl.list<Pod>('pods');
    const held = pods.filter(({ metadata }) => metadata.finalizers?.includes(FINALIZER));
    await this.release(held.map(({ metadata }) => metadata.name));
    // Their grace periods would only take processor time from the next cluster.
    const words = ['delete', 'pods', '--all', '--force', '--grace-period=0', '--wait=false'];
    if (pods.length > 0) await kubectl.require('delete its pods', words);
    this.#record({ isDeleted: true });
  }
}

function patchWords(pods: readonly string[], field: string): readonly string[] {
  return [
    'patch',
    'pods',
    ...pods,
    `--patch=${JSON.stringify({ metadata: { [field]: [FINALIZER] } })}`,
  ];
}
