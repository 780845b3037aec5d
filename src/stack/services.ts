// A test's access to the services of a stack: addresses, commands, logs and health checks.

import { join } from 'node:path';
import { assert, messageOf, UsageError } from '../base/errors.ts';
import { LIMITS } from '../base/input/limits.ts';
import { readText } from '../base/input/read-file.ts';
import { hintFor } from '../base/suggest.ts';
import { abilityOf } from '../faults/vocabulary/ability-of.ts';
import { deploymentFor } from '../registry/node-kind.ts';
import type { LiveRun } from '../run/live/live-run.ts';
import type { PreparedRun } from '../run/stages/prepare.ts';
import type { Servers } from '../runtime/abilities/servers.ts';
import type { Link } from '../runtime/faults.ts';
import type { Address } from '../runtime/types.ts';
import { CommandExitError } from '../system/explain-command.ts';
import type { ExecResult } from './types.ts';

/** The test connects as a client, so that faults affect its connections. */
const TEST_CLIENT = 'c1';

interface Service {
  readonly ports: readonly {
    readonly name: string;
    readonly number: number;
    readonly address: Address;
  }[];
  readonly healthcheck: readonly string[];
}

export class Services {
  readonly #run: PreparedRun;
  readonly #live: LiveRun;
  readonly #servers: Servers;
  readonly #byName = new Map<string, Service>();

  constructor(run: PreparedRun, live: LiveRun) {
    this.#run = run;
    this.#live = live;
    this.#servers = abilityOf(live.cluster, 'servers');
  }

  /** Opens a forwarder for every port, so that `address` can be synchronous. */
  async open(): Promise<void> {
    const { spec, dependencies } = this.#run;
    const deployment = deploymentFor(dependencies.system, spec);
    assert(deployment !== null, 'the nodes of a stack are servers');
    for (const id of [...this.#live.cluster.nodes, ...(deployment.services.helpers ?? [])]) {
      const node = deployment.planned(id);
      const ports = await Promise.all(
        Object.entries(node.ports).map(async ([name, number]) => ({
          name,
          number,
          address: await this.#servers.endpoint(TEST_CLIENT, id, name),
        })),
      );
      this.#byName.set(id, { ports, healthcheck: node.processes[0]?.healthcheck ?? [] });
    }
  }

  get names(): readonly string[] {
    return [...this.#byName.keys()];
  }

  /** From the test to each node that has a port. */
  get links(): readonly Link[] {
    return this.#live.cluster.nodes
      .filter((node) => this.#named(node).ports.length > 0)
      .map((to) => ({ from: TEST_CLIENT, to }));
  }

  address(service: string, port?: number | string): Address {
    const { ports } = this.#named(service);
    const found = ports.find(
      ({ name, number }) => port === undefined || port === name || Number(port) === number,
    );
    if (found !== undefined) return { ...found.address };
    const known = ports.map(({ name, number }) => `${number} (${name})`).join(', ');
    throw new UsageError({
      message: `${service} has no ${port === undefined ? 'ports' : `port ${port}`}`,
      hint: known === '' ? 'list its port in ports or expose' : `valid values: ${known}`,
    });
  }

  async exec(service: string, command: string | readonly string[]): Promise<ExecResult> {
    this.#named(service);
    const argv = typeof command === 'string' ? ['sh', '-c', command] : command;
    if (!Array.isArray(argv) || argv.length === 0) {
      throw new UsageError({
        message: `exec(): expected a command, got ${JSON.stringify(command)}`,
      });
    }
    const { status } = await this.#live.cluster.nodeState(service);
    if (status !== 'running') {
      throw new UsageError({ message: `cannot run a command in ${service}: it is ${status}` });
    }
    let stderr = '';
    const resultOf = (exitCode: number, stdout: string): ExecResult => ({
      exitCode,
      stdout,
      stderr,
      output: stdout + stderr,
    });
    try {
      const stdout = await this.#servers.execute(service, argv, this.#live.signals.work, (text) => {
        stderr = text;
      });
      return resultOf(0, stdout);
    } catch (error) {
      if (!(error instanceof CommandExitError)) throw error;
      return resultOf(error.exitCode, error.stdout);
    }
  }

  async logs(service: string): Promise<string> {
    this.#named(service);
    const path = join(this.#run.dependencies.directory ?? '', 'nodes', `${service}.log`);
    const lines = readText(path, LIMITS.program).split('\n').slice(0, -1);
    return lines
      .map((line) => {
        const { time: _, ...entry } = JSON.parse(line);
        return `${entry.event === 'output' ? entry.text : JSON.stringify(entry)}\n`;
      })
      .join('');
  }

  /** Null if the service's health check passes, or if it has none. */
  async healthProblem(service: string, signal: AbortSignal): Promise<string | null> {
    const { healthcheck } = this.#named(service);
    if (healthcheck.length === 0) return null;
    return await this.#servers.execute(service, healthcheck, signal).then(
      () => null,
      (error) => `the health check of ${service} failed: ${messageOf(error)}`,
    );
  }

  #named(name: string): Service {
    const service = this.#byName.get(name);
    if (service !== undefined) return service;
    throw new UsageError({
      message: `unknown service '${name}'`,
      hint: hintFor(String(name), this.names),
    });
  }
}
