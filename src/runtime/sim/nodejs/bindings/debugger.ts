// Lets a debugger attach. The inspector has its own thread and interrupts the worker, so it needs
// no event loop. Virtual time stands still at a breakpoint, because the turn has not ended.

import type { MessagePort } from 'node:worker_threads';
import type { Notice } from '../protocol.ts';
import type { Channel } from './channel.ts';
import { binding } from './internals.ts';

export function waitForDebugger(port: number, channel: Channel, parent: MessagePort): void {
  if (!process.features.inspector) throw new Error('this build of Node.js has no inspector');
  const inspector = binding('inspector');
  inspector.open(port, '127.0.0.1');
  const inspectorUrl: string | undefined = inspector.url();
  if (!inspectorUrl) throw new Error(`the debugger cannot listen on 127.0.0.1:${port}`);
  // A terminated thread would wait for the debugger to disconnect, and keep the port meanwhile.
  channel.onClose = () => binding('process_methods')._debugEnd();
  parent.postMessage({ inspectorUrl } satisfies Notice);
  inspector.waitForDebugger();
}
