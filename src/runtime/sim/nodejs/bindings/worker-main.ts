// The entry point of the worker that runs one incarnation of a program. Its real event loop runs
// only as real-loop.ts permits, so nothing that depends on the host's timing can call the program.

import type { Boot, Link } from '../protocol.ts';
import { installAddOns } from './add-ons.ts';
import { countBlocks } from './block-coverage.ts';
import { installBlockingWaits } from './blocking-waits.ts';
import { installBundleLoading } from './bundle-loading.ts';
import { BusyTime } from './busy-time.ts';
import { installCallSites } from './call-sites.ts';
import { Channel } from './channel.ts';
import { createKernel } from './create-kernel.ts';
import { waitForDebugger } from './debugger.ts';
import { installDeterminism } from './determinism.ts';
import { EventLoop } from './event-loop.ts';
import { installFence } from './fence.ts';
import { installFilePolling } from './file-polling.ts';
import { installFiles } from './files.ts';
import { installHttp2 } from './http2.ts';
import { load } from './internals.ts';
import { installLogTransports } from './log-transports.ts';
import { createMainModule } from './main-module.ts';
import { createProbe } from './probe.ts';
import { installIdentity } from './process-identity.ts';
import { installSignals } from './process-signals.ts';
import { installStreams } from './process-streams.ts';
import { runProgram } from './run-program.ts';
import { installTcp } from './tcp.ts';
import { installWasmSharing } from './wasm-sharing.ts';

const { parentPort } = load('worker_threads');

// In a callback, the module loader has finished with this file, and microtasks can be drained.
parentPort.once('message', ([boot, link]: [Boot, Link]) => {
  const channel = new Channel(link);
  try {
    if (boot.inspectorPort !== null) waitForDebugger(boot.inspectorPort, channel, parentPort);
    else if (boot.countsBlocks) countBlocks(channel);
    const busy = new BusyTime(channel);
    const loop = new EventLoop(channel, busy);
    const parts = { boot, channel, busy, loop, directory: { current: boot.command.cwd } };
    const { kernel, main } = (boot.isSelfTest ? createProbe : createMainModule)(
      createKernel(parts),
    );
    if (boot.recordsCalls) installCallSites(kernel);
    installFence(kernel);
    installFilePolling();
    installLogTransports(kernel);
    installHttp2(kernel, loop.real);
    installIdentity(parts);
    installStreams(kernel, parts);
    installSignals(kernel, parts);
    installBlockingWaits(channel);
    installWasmSharing(channel);
    installDeterminism(kernel);
    installTcp(kernel);
    installFiles(kernel);
    if (boot.isClient) installBundleLoading(boot.command.file);
    // This starts the ES module loader, which captures the replaced bindings.
    installAddOns(kernel, parts);
    loop.real.drive(runProgram(main, parts));
  } catch (error) {
    channel.end('broken', String(error));
  }
});
