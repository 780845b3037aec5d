// Adds the user's stack to each socket write and file call. It reads no clock and schedules nothing,
// so the run does not change.

import type { Attribution } from '../call-sites/types.ts';
import type { TcpCommand, TcpEvent } from '../tcp-protocol.ts';
import type { DeviceName } from '../types.ts';
import { Callers } from './call-sites/callers.ts';
import { MapLinks } from './call-sites/map-links.ts';
import { followDrivers, followHttp } from './call-sites/queues.ts';
import { wrap } from './determinism/patching.ts';
import type { DevicePort, Kernel } from './kernel.ts';

/** Must run before the fence, and before the devices connect. */
export function installCallSites(kernel: Kernel): void {
  const callers = new Callers();
  const links = new MapLinks();
  followDrivers(callers);
  followHttp(callers);

  const attributed = (device: DeviceName, command: object): Attribution => {
    const tcp = device === 'tcp' ? (command as TcpCommand) : null;
    if (tcp !== null && tcp.type !== 'write') return command;
    const caller = tcp !== null && tcp.id > 0 ? callers.ofRequest() : callers.ofWrite();
    return { ...command, caller, maps: links.take(caller.frames) };
  };
  let reads = 0;
  wrap(kernel, 'device', (connect, [device, onEvent]): DevicePort<unknown, object> => {
    const onTcpEvent = (event: TcpEvent): void =>
      event.type === 'data' && event.id < 0
        ? callers.runFor({ frames: [], read: reads++ }, () => onEvent(event))
        : onEvent(event);
    const port = connect([device, device === 'tcp' ? onTcpEvent : onEvent]);
    return {
      ...port,
      send: (command) => port.send(attributed(device, command)),
      call: (command) => port.call(attributed(device, command)),
    };
  });
}
