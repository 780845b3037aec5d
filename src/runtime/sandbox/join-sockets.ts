// Two connections joined into one, with a gate between them that may hold up what goes through,
// slow it down, or break it off. Works for any protocol over TCP.

import type { Socket } from 'node:net';
import { type CallLink, CallTap, type TappedEnd } from '../calls/call-tap.ts';
import type { Link } from '../faults.ts';
import { type End, ExchangeTap, type TapParts } from '../links/exchange-tap.ts';
import type { LinkGate } from '../links/link-gate.ts';
import { bridgeTls } from './tls-bridge.ts';

/** One direction of a joined connection. */
export interface Way {
  readonly source: Socket;
  readonly target: Socket;
  readonly link: Link;
  /** What slows it down now, if anything does. */
  readonly speed: () => { readonly bytesPerSecond?: number | undefined } | null | undefined;
}

/** Bytes of one connection that may wait here, each way; past this its sender is not read. */
const WAITING_BYTES_MAX = 256 * 1024;
const PIECE_BYTES = { minimum: 256, maximum: 16 * 1024 };
/** A throttled link carries pieces of as many bytes as it takes this long for. */
const PIECE_SECONDS = 0.05;

/**
 * Joins them until one end breaks or a fault resets them. The first way is that of the caller.
 * Returns a function that resets both.
 */
export function joinSockets(
  gate: LinkGate,
  ways: readonly [Way, Way],
  { clock, exchanges }: Pick<TapParts, 'clock' | 'exchanges'>,
  link?: CallLink,
): () => void {
  const [{ source: caller }, { source: callee }] = ways;
  const abort = (): void => {
    for (const way of ways) gate.offReset(way.link, abort);
    tap.close();
    reset(caller);
    reset(callee);
  };
  const sockets = { caller, callee };
  const sever = (gone: End): void => reset(sockets[gone]);
  const [toCallee, toCaller] = [outletOf(gate, ways[0]), outletOf(gate, ways[1])];
  const calls =
    link &&
    new CallTap({
      clock,
      link,
      bridgeTls,
      caller: { ...toCaller, reset: () => reset(caller), setPaused: toCallee.pauseSource },
      callee: { ...toCallee, reset: () => reset(callee), setPaused: toCaller.pauseSource },
    });
  const hangUp = (): void => {
    toCaller.end();
    toCallee.end();
  };
  const tap = new ExchangeTap({ clock, exchanges, sockets, sever, abort, hangUp, toCaller, calls });
  for (const way of ways) {
    const end = way.source === caller ? 'caller' : 'callee';
    gate.onReset(way.link, abort);
    pass(way.source, end === 'caller' ? toCallee : toCaller, tap, end);
    way.source.on('error', () => tap.ended(end, abort, true));
    way.source.on('close', () => {
      // One end that is gone has been told to the other by then, or never will be.
      if (caller.destroyed && callee.destroyed) abort();
    });
  }
  if (exchanges.refusesConnection()) abort();
  else tap.open();
  return abort;
}

type Outlet = TapParts['toCaller'] & { readonly pauseSource: TappedEnd['setPaused'] };

/** Carries bytes one way, and the end of them. */
function pass(source: Socket, outlet: Outlet, tap: ExchangeTap, from: End): void {
  const ended = (): void => tap.ended(from, outlet.end);
  source.on('data', (chunk: Buffer) => tap.data(from, chunk, outlet.write));
  if (source.readableEnded) ended();
  else source.on('end', ended);
}

/** Writes to a way's target through the gate, and pauses its source while too much is waiting. */
function outletOf(gate: LinkGate, { source, target, link, speed }: Way): Outlet {
  let waiting = 0;
  let isPaused = false;
  const isFull = (): boolean => Math.max(waiting, target.writableLength) > WAITING_BYTES_MAX;
  const resume = (): void => {
    if (!isPaused) source.resume();
  };
  const pauseSource = (isOn: boolean): void => {
    isPaused = isOn;
    if (isOn) source.pause();
    else if (!isFull()) resume();
  };
  const write = (chunk: Uint8Array): void => {
    if (chunk.length === 0) return;
    for (const piece of piecesOf(chunk, speed()?.bytesPerSecond)) {
      waiting += piece.length;
      gate.send(link, piece.length, () => {
        waiting -= piece.length;
        if (target.writable) target.write(piece);
        if (waiting <= WAITING_BYTES_MAX) resume();
      });
    }
    if (isFull()) source.pause();
  };
  target.on('drain', resume);
  return { write, pauseSource, end: () => gate.send(link, 0, () => target.end()) };
}

function piecesOf(chunk: Uint8Array, bytesPerSecond: number | undefined): readonly Uint8Array[] {
  if (bytesPerSecond === undefined) return [chunk];
  const { minimum, maximum } = PIECE_BYTES;
  const size = Math.min(maximum, Math.max(minimum, Math.round(bytesPerSecond * PIECE_SECONDS)));
  const pieces: Uint8Array[] = [];
  for (let at = 0; at < chunk.length; at += size) pieces.push(chunk.subarray(at, at + size));
  return pieces;
}

/** Ends a connection with a TCP reset, where its state allows one. */
export function reset(socket: Socket): void {
  const isShuttingDown = socket.writableEnded && !socket.writableFinished;
  if (socket.destroyed || socket.connecting || isShuttingDown) socket.destroy();
  else socket.resetAndDestroy();
}
