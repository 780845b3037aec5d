// Runs in a node's sandbox, and does there what the harness asks: run a network tool, write a file,
// relay connections, send probes. Requests and answers are lines of JSON over its own stdin and
// stdout, so that a fault costs one round trip and no `docker exec`. Bundled into one file.
//
// Where the node's processes are its neighbours (`--keep FOLDER --outside NETWORK`), it answers for
// them: it signals them all, and ends them and removes their folder when the harness is gone,
// however that came to its end. With `--beside` it shares its pids with a node's container, where it
// sets clocks and traces functions. With `--tunnel` it only carries the connections of clients.

import { createSocket } from 'node:dgram';
import { existsSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { createInterface } from 'node:readline';
import { parseArgs } from 'node:util';
import { createRealClock } from '../../base/clock.ts';
import { assert } from '../../base/errors.ts';
import { processorShare } from '../../base/host/processor-share.ts';
import type { ClockSetting } from '../abilities/clocks.ts';
import type { ExchangeFault } from '../abilities/exchanges.ts';
import type { TraceRule } from '../abilities/functions.ts';
import type { Address } from '../abilities/servers.ts';
import { type CallCommand, type CallEvent, CallReporter } from '../calls/remote-calls.ts';
import { AssertionFiles } from '../observation/assertion-files.ts';
import type { AssertionOutput } from '../observation/assertion-output.ts';
import { ClockKeeper } from './clock/clock-keeper.ts';
import { tryClockWrite } from './clock/clock-trial.ts';
import { writeCode, writeSeized } from './clock/code-writes.ts';
import { Household } from './household.ts';
import { followListeners, type InboundAddresses } from './inbound-addresses.ts';
import { watchListeningPorts } from './listening-ports.ts';
import { allProcesses, type GroupSignal, networkOf, statOf } from './neighbours.ts';
import { PortProbe } from './port-probe.ts';
import { ProbeListener, sendNumbered, sendProbe, type TransitRequest } from './prober.ts';
import { Relay, type RelayRoute, type RelayState } from './relay.ts';
import { runTool } from './run-tool.ts';
import type { AgentTracer } from './tracing/agent-tracer.ts';
import type { TraceReport, TracerFile } from './tracing/protocol.ts';
import { serveTunnel } from './tunnel/serve.ts';
import { UnsentData, type UnsentRequest } from './unsent-data.ts';

/** What the harness may ask. `id` comes back in the answer. */
export type AgentRequest =
  | {
      readonly id: number;
      readonly op: 'run';
      readonly argv: readonly string[];
      readonly stdin: string;
    }
  | { readonly id: number; readonly op: 'ping' }
  | { readonly id: number; readonly op: 'processor-share' }
  | { readonly id: number; readonly op: 'read'; readonly path: string }
  | { readonly id: number; readonly op: 'write'; readonly path: string; readonly text: string }
  | {
      readonly id: number;
      readonly op: 'send-datagrams';
      readonly host: string;
      readonly port: number;
      readonly count: number;
    }
  /** Once per sandbox. */
  | { readonly id: number; readonly op: 'answer-probes'; readonly port: number }
  | { readonly id: number; readonly op: 'route-relay'; readonly routes: readonly RelayRoute[] }
  | {
      readonly id: number;
      readonly op: 'count-exchanges';
      readonly host: string;
      readonly fault: ExchangeFault;
    }
  | { readonly id: number; readonly op: 'count-calls' }
  | { readonly id: number; readonly op: 'decode-calls' }
  /** From now on, the relay reports each call in a `CallsNotice`, and awaits `CallCommands`. */
  | { readonly id: number; readonly op: 'tap-calls' }
  /** From the first of these on, every change is reported as a `PortsNotice`. */
  | { readonly id: number; readonly op: 'check-ports' }
  | { readonly id: number; readonly op: 'set-relay'; readonly states: readonly RelayState[] }
  | { readonly id: number; readonly op: 'drop-unsent'; readonly unsent: UnsentRequest }
  | { readonly id: number; readonly op: 'drop-relayed'; readonly hosts: readonly string[] }
  | { readonly id: number; readonly op: 'probe'; readonly probe: TransitRequest }
  | {
      readonly id: number;
      readonly op: 'send-numbered';
      readonly host: string;
      readonly port: number;
      readonly count: number;
    }
  | { readonly id: number; readonly op: 'count-numbered'; readonly address: string }
  | {
      readonly id: number;
      readonly op: 'connect';
      readonly address: Address;
      readonly timeoutMs: number;
    }
  | { readonly id: number; readonly op: 'follow-listeners'; readonly inbound: InboundAddresses }
  | { readonly id: number; readonly op: 'set-clock'; readonly setting: ClockSetting }
  | { readonly id: number; readonly op: 'last-clock-read' }
  | { readonly id: number; readonly op: 'try-clock' }
  /** Hits and changes of status are reported as `TraceNotice`s. */
  | { readonly id: number; readonly op: 'open-tracer'; readonly file: TracerFile }
  | { readonly id: number; readonly op: 'set-trace'; readonly rule: TraceRule | null }
  | { readonly id: number; readonly op: 'trace-status' }
  /** Lines are reported as `AssertionNotice`s. See `AssertionFiles`. */
  | { readonly id: number; readonly op: 'open-assertions'; readonly path: string }
  | { readonly id: number; readonly op: 'close-assertions' }
  /** Only where the node's processes are the agent's neighbours. */
  | { readonly id: number; readonly op: 'signal'; readonly signal: GroupSignal }
  | { readonly id: number; readonly op: 'neighbours' };

/** `ok` is false where the tool failed or the request made no sense; `output` then says why. */
export interface AgentAnswer {
  readonly id: number;
  readonly ok: boolean;
  readonly output: string;
}

/** Sent without a request: the ports on which the node listens now. */
export interface PortsNotice {
  readonly listening: readonly number[];
}

/** Sent without a request. */
export interface AssertionNotice {
  readonly assertion: AssertionOutput;
}

/** Sent without a request. */
export interface CallsNotice {
  readonly calls: readonly CallEvent[];
}

/** Sent without a request. */
export interface TraceNotice {
  readonly trace: TraceReport;
}

/** Sent by the harness, and not answered. */
export interface CallCommands {
  readonly commands: readonly CallCommand[];
}

const callReporter = new CallReporter((calls) => {
  process.stdout.write(`${JSON.stringify({ calls } satisfies CallsNotice)}\n`);
});
const assertions = new AssertionFiles(createRealClock(), (assertion) => {
  process.stdout.write(Buffer.from(`${JSON.stringify({ assertion } satisfies AssertionNotice)}\n`));
});
let checkPorts: (() => void) | null = null;
const portProbe = new PortProbe();
const relay = new Relay();
const probes = new ProbeListener();
const unsentData = new UnsentData({
  clock: createRealClock(),
  run: runTool,
  // The second table is absent without IPv6.
  readSockets: () =>
    ['/proc/net/tcp', '/proc/net/tcp6']
      .filter((path) => existsSync(path))
      .map((path) => readFileSync(path, 'latin1'))
      .join('\n'),
});
const {
  keep: folder,
  outside,
  beside,
  tunnel,
} = parseArgs({
  options: {
    keep: { type: 'string' },
    outside: { type: 'string' },
    beside: { type: 'boolean' },
    tunnel: { type: 'boolean' },
  },
}).values;
const household = folder === undefined ? null : openHousehold(folder);
let tracer: AgentTracer | null = null;
const clocks = new ClockKeeper(nodeProcesses, (change) =>
  writeCode(change, () => tracer?.writeCode(change) ?? writeSeized(change)),
);

if (tunnel === true) serveTunnel(process.stdin, process.stdout);
else serveRequests();

function serveRequests(): void {
  process.stdout.write(`${JSON.stringify({ id: 0, ok: true, output: 'ready' })}\n`);
  const requests = createInterface({ input: process.stdin });
  requests.on('line', (line) => {
    const request = JSON.parse(line) as AgentRequest | CallCommands;
    if ('commands' in request) {
      for (const command of request.commands) callReporter.perform(command);
      return;
    }
    const answer = (ok: boolean, output: string): void => {
      process.stdout.write(`${JSON.stringify({ id: request.id, ok, output })}\n`);
    };
    perform(request).then(
      (output) => answer(true, output),
      (error: Error) => answer(false, error.message),
    );
  });
  if (household === null && beside !== true) return;
  // Whoever is gone hears nothing any more.
  for (const stream of [process.stdout, process.stderr]) stream.on('error', () => undefined);
  requests.on('close', () => {
    release().then(
      () => process.exit(0),
      (error: Error) => process.stderr.write(`${error.message}\n`, () => process.exit(1)),
    );
  });
}

async function release(): Promise<void> {
  await household?.dissolve();
  await tracer?.close();
}

/** Without the agent and its tracer. */
function nodeProcesses(): readonly number[] {
  if (beside !== true) return (household?.neighbours() ?? []).map(({ pid }) => pid);
  return allProcesses().filter((pid) => ![pid, Number(statOf(pid)[1])].includes(process.pid));
}

async function openTracer(file: TracerFile): Promise<AgentTracer> {
  const { AgentTracer } = await import('./tracing/agent-tracer.ts');
  return new AgentTracer(file, nodeProcesses, (trace) => {
    process.stdout.write(`${JSON.stringify({ trace } satisfies TraceNotice)}\n`);
  });
}

function openHousehold(folder: string): Household {
  const network = networkOf('self');
  // Anywhere else everybody would be a neighbour.
  assert(network !== null && network !== outside, 'the agent has a network of its own');
  return new Household(network, process.pid, folder);
}

/** Resolves to the output. */
async function perform(request: AgentRequest): Promise<string> {
  switch (request.op) {
    case 'run':
      return await runTool(request.argv, request.stdin);
    case 'ping':
      return '';
    case 'processor-share':
      return String(processorShare());
    case 'read':
      return readFileSync(request.path, 'utf8');
    case 'write':
      // Written aside and renamed: libfaketime must never read half a line.
      writeFileSync(`${request.path}.new`, request.text);
      renameSync(`${request.path}.new`, request.path);
      return '';
    case 'send-datagrams':
      await sendDatagrams(request.host, request.port, request.count);
      return '';
    case 'answer-probes':
      await probes.open(request.port);
      return '';
    case 'route-relay':
      await relay.route(request.routes);
      return '';
    case 'count-exchanges':
      return JSON.stringify(relay.counts(request.host, request.fault));
    case 'count-calls':
      return JSON.stringify(relay.calls());
    case 'decode-calls':
      relay.decodesCalls = true;
      return '';
    case 'tap-calls':
      relay.tapCalls(callReporter);
      return '';
    case 'check-ports':
      checkPorts ??= watchListeningPorts(createRealClock(), (listening) => {
        process.stdout.write(`${JSON.stringify({ listening } satisfies PortsNotice)}\n`);
      });
      checkPorts();
      return '';
    case 'set-relay':
      relay.set(request.states);
      return '';
    case 'drop-unsent': {
      const relayedPorts = relay.callerPorts();
      // The relay comes first, because its closed sockets keep their queues too.
      const relayed = relay.discard(Object.values(request.unsent.peers), 'up');
      return String(relayed + (await unsentData.drop(request.unsent, relayedPorts)));
    }
    case 'drop-relayed':
      return String(relay.discard(request.hosts, 'down'));
    case 'probe':
      return JSON.stringify(await sendProbe(request.probe));
    case 'send-numbered': {
      const { host, port, count, id } = request;
      await new Promise<void>((sent) => sendNumbered(host, port, count, `b${id}`, sent));
      return '';
    }
    case 'count-numbered':
      return JSON.stringify(probes.counts(request.address));
    case 'connect':
      return String(await portProbe.isListening(request.address, request.timeoutMs));
    case 'follow-listeners':
      // A later failure ends the agent, and with it the run.
      void followListeners(request.inbound);
      return '';
    case 'set-clock':
      return (await clocks.set(request.setting)) ?? '';
    case 'last-clock-read':
      return JSON.stringify(await clocks.lastRead());
    case 'try-clock':
      return JSON.stringify(await tryClockWrite());
    case 'open-tracer':
      tracer = await openTracer(request.file);
      return '';
    case 'set-trace':
      assert(tracer !== null, 'the tracer is installed');
      await tracer.set(request.rule);
      return '';
    case 'trace-status':
      assert(tracer !== null, 'the tracer is installed');
      return JSON.stringify(tracer.status());
    case 'open-assertions':
      assertions.open(request.path);
      return '';
    case 'close-assertions':
      assertions.close();
      return '';
    case 'signal':
      await household?.signal(request.signal);
      return '';
    case 'neighbours':
      return JSON.stringify((await household?.settledNeighbours()) ?? []);
  }
}

/**
 * Small packets that no program waits for: they show what a link does to a packet, and disturb
 * nobody.
 */
function sendDatagrams(host: string, port: number, count: number): Promise<void> {
  const socket = createSocket('udp4');
  socket.on('error', () => undefined);
  return new Promise((resolve) => {
    let pending = count;
    const sent = (): void => {
      pending -= 1;
      if (pending === 0) socket.close(resolve);
    };
    for (let i = 0; i < count; i++) socket.send('ordeal', port, host, sent);
  });
}
