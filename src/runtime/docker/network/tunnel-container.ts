// The way to nodes that this machine cannot reach directly. An agent in its own sandbox opens the
// clients' connections, and their bytes travel over that container's attached stdin and stdout.
// Like this machine on a local bridge, that sandbox is outside every partition between nodes.

import type { Duplex } from 'node:stream';
import type { Clock } from '../../../base/clock.ts';
import { EngineLostError, messageOf } from '../../../base/errors.ts';
import { Tunnel } from '../../sandbox/tunnel/tunnel.ts';
import { attach } from '../engine/attach.ts';
import { createDemultiplexer } from '../engine/demultiplex.ts';
import { call, type Engine } from '../engine/engine.ts';
import type { Resources } from '../engine/resources.ts';
import { type TunnelPlace, tunnelSpec } from '../nodes/container-specs.ts';

export class TunnelContainer {
  readonly tunnel: Tunnel;
  readonly #engine: Engine;
  #stream: Duplex | null = null;

  /** Creates nothing yet. */
  constructor(engine: Engine, clock: Clock, onBroken: (error: EngineLostError) => void) {
    this.#engine = engine;
    this.tunnel = new Tunnel({
      clock,
      write: (bytes) => void this.#stream?.write(bytes),
      onBroken: (reason) =>
        onBroken(
          new EngineLostError({
            message: `the tunnel to the nodes through the Docker engine at ${engine.address} broke: ${reason}`,
            hint: 'check the engine and the connection to it, then run `ordeal clean` to remove this run’s leftover resources',
          }),
        ),
    });
  }

  async start(resources: Resources, place: TunnelPlace): Promise<void> {
    // No node's name has a dot in this place.
    const name = `${place.network.name}.tunnel`;
    const start = async (): Promise<void> => {
      const container = await resources.make('container', name, () =>
        this.#engine.docker.createContainer(tunnelSpec(place, name)),
      );
      this.#listen(await attach(container, { stdin: true }));
      await resources.track(() => container.start());
      await this.tunnel.start();
    };
    await call('opening the tunnel to the nodes', start()).catch((error: unknown) => {
      this.close();
      throw error;
    });
  }

  close(): void {
    this.tunnel.close();
    this.#stream?.destroy();
  }

  #listen(stream: Duplex): void {
    this.#stream = stream;
    let reason = 'the connection was closed';
    stream.on(
      'data',
      createDemultiplexer((kind, content) => {
        if (kind === 'stdout') this.tunnel.receive(content);
        else reason = /^.*error\b.*$/im.exec(content.toString())?.[0] ?? reason;
      }),
    );
    stream.on('error', (error) => this.tunnel.break(messageOf(error)));
    for (const event of ['end', 'close']) stream.on(event, () => this.tunnel.break(reason));
  }
}
