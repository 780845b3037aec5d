// A Docker engine of its own, in a network and a mount namespace of its own: it shares nothing with
// the engine of the machine, and may be killed.

import { mkdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { processesNaming } from '../../cli/support/processes.ts';
import { isRoot, isThere } from '../../support/requirements.ts';

export function canStartEngines(): boolean {
  const tools = ['dockerd', 'containerd', 'ip', 'nsenter', 'unshare', 'docker'];
  return isRoot('Swarm') && tools.every((tool) => isThere(tool, 'Swarm'));
}

export class OwnEngine {
  /** Of the network; at most 15 characters. */
  readonly namespace: string;
  /** Where its socket lies, in Docker's notation. */
  readonly host: string;
  readonly #home: string;
  /** Keeps the mounts while there is no engine: what it started finds its sockets there. */
  #mounts: ReturnType<typeof launch> | null = null;
  #daemon: ReturnType<typeof launch> | null = null;

  /** `folder` must be there, and gets a folder of that name. */
  constructor(folder: string, namespace: string) {
    this.namespace = namespace;
    this.#home = join(folder, namespace);
    this.host = `unix://${this.#home}/docker.sock`;
  }

  /** Makes the network, with nothing in it but itself. */
  async makeNetwork(): Promise<void> {
    await execa('ip', ['netns', 'add', this.namespace]);
    await execa('ip', ['-n', this.namespace, 'link', 'set', 'lo', 'up']);
  }

  /** The words that run a command in the engine's network. */
  get inside(): readonly string[] {
    return ['nsenter', `--net=/run/netns/${this.namespace}`];
  }

  /**
   * Resolves once it answers. `ip netns exec` would hide the control groups; `nsenter` does not.
   * `/run` of its own keeps the sockets apart.
   */
  async start(): Promise<void> {
    mkdirSync(this.#home, { recursive: true });
    if (this.#mounts === null) await this.#holdMounts();
    const home = this.#home;
    const words = [
      ...['dockerd', '--data-root', `${home}/data`, '--exec-root', `${home}/exec`],
      ...['--pidfile', `${home}/pid`, '--log-level', 'error'],
      ...['-H', this.host, '-H', 'unix:///run/docker.sock'],
    ];
    const [enter = '', ...where] = this.inside;
    const mounts = `--mount=/proc/${this.#mounts?.pid}/ns/mnt`;
    this.#daemon = launch(enter, [...where, mounts, ...words]);
    await this.#untilUp();
  }

  async #holdMounts(): Promise<void> {
    const script =
      'mount -t tmpfs tmpfs /run && mkdir -p /run/lock && echo ready && exec sleep infinity';
    const words = ['-m', '--propagation', 'private', 'sh', '-c', script];
    this.#mounts = launch('unshare', words);
    const { stdout } = this.#mounts;
    await new Promise((resolve) => stdout.once('data', resolve));
  }

  async #untilUp(): Promise<void> {
    for (let attempt = 0; ; attempt++) {
      try {
        await this.docker('version');
        return;
      } catch (error) {
        if (attempt === 60) throw error;
        await new Promise((resolve) => setTimeout(resolve, 500));
      }
    }
  }

  async docker(...words: readonly string[]): Promise<string> {
    return (await execa('docker', ['-H', this.host, ...words])).stdout.trim();
  }

  /** Ends it as a crash would. Its containers go on. */
  async kill(): Promise<void> {
    this.#daemon?.kill('SIGKILL');
    await this.#daemon;
    // Its containerd goes with it. Where nobody reaps that, the next engine would wait for it.
    rmSync(join(this.#home, 'exec/containerd/containerd.pid'), { force: true });
  }

  /** Removes everything. Never rejects. */
  async stop(): Promise<void> {
    // Whatever still runs in an engine that is ended by force would run on without it.
    const ids = await this.docker('ps', '-aq').catch(() => '');
    if (ids !== '') await this.docker('rm', '-f', ...ids.split('\n')).catch(() => undefined);
    this.#daemon?.kill('SIGTERM');
    await this.#daemon;
    this.#mounts?.kill('SIGTERM');
    await this.#mounts;
    // What was being started when the engine was killed is known to nobody.
    for (const pid of processesNaming(this.#home, process.pid)) process.kill(pid, 'SIGKILL');
    await execa('ip', ['netns', 'del', this.namespace], { reject: false });
  }
}

function launch(command: string, words: readonly string[]) {
  return execa(command, words, { reject: false, stdin: 'ignore', forceKillAfterDelay: 30_000 });
}
