// The worker's half of the TCP device. It replaces the bindings below `net`, `http` and `fetch`.

import type { TcpCommand, TcpEvent } from '../tcp-protocol.ts';
import { installHttpTimeouts } from './http-timeouts.ts';
import { binding, replace } from './internals.ts';
import type { Kernel } from './kernel.ts';
import { installNameLookup } from './name-lookup.ts';
import { type HandleTable, TcpHandle } from './tcp-handle.ts';

export function installTcp(kernel: Kernel): void {
  const port = kernel.device<null, TcpCommand, TcpEvent>('tcp', (event) => {
    const handle = table.handles.get(event.id);
    if (handle !== undefined) handle.receive(event);
    // The listener was closed while this connection was in its backlog.
    else if (event.type === 'accepted') port.send({ type: 'reset', id: event.socket });
  });
  const wrap = binding('tcp_wrap');
  class TCP extends TcpHandle {
    constructor(type?: number) {
      super(table, type === wrap.constants.SERVER ? 'TCPSERVERWRAP' : 'TCPWRAP');
    }
  }
  const table: HandleTable = {
    kernel,
    port,
    handles: new Map(),
    lastId: 0,
    create: () => new TCP(),
  };
  replace(wrap, { TCP });
  listActiveHandles(table);
  installNameLookup(kernel, port);
  installHttpTimeouts(kernel);
}

/** Of the real thread's resources, only timers belong to the program. */
function listActiveHandles({ handles }: HandleTable): void {
  const { TCPSERVERWRAP } = binding('async_wrap').Providers;
  const listReal = process.getActiveResourcesInfo;
  replace(process, {
    getActiveResourcesInfo: (): string[] => [
      ...[...handles.values()]
        .filter((handle) => handle.hasRef())
        .map((handle) =>
          handle.getProviderType() === TCPSERVERWRAP ? 'TCPServerWrap' : 'TCPSocketWrap',
        ),
      ...listReal().filter((name) => name === 'Timeout' || name === 'Immediate'),
    ],
  });
}
