// Reads the events and commands of one process, and reports its calls with their source lines.

import { posix } from 'node:path';
import { requestIdsIn } from '../../../../base/request-ids.ts';
import type { Decoder } from '../../../calls/decoder.ts';
import { createDecoder } from '../../../calls/protocols/detect.ts';
import type { ProgramCall, RecordCall } from '../../../observation/program-calls.ts';
import { type FileCall, fromRaw } from '../../files/calls.ts';
import type { ProcessContext } from '../../os/types.ts';
import { OPAQUE, payloadType } from '../../tcp/payload-type.ts';
import type { FileCommand } from '../file-device.ts';
import type { Report, WorkerEvent } from '../protocol.ts';
import type { TcpCommand, TcpEvent } from '../tcp-protocol.ts';
import type { NodeCommand } from '../types.ts';
import { SourceMaps } from './source-maps.ts';
import { type Attribution, type Caller, isPackageFile } from './types.ts';

type Described = Pick<ProgramCall, 'kind' | 'name' | 'shape' | 'ids'>;

const FILE_CHANGES = /^(write|truncate|sync|mkdir|symlink|link|rename|unlink|rmdir)$/;
const STACK_LINES_MAX = 5;

export class CallRecorder {
  readonly #context: ProcessContext;
  readonly #directory: string;
  readonly #record: RecordCall;
  readonly #maps: SourceMaps;
  readonly #decoders = new Map<number, Decoder>();
  readonly #paths = new Map<number, string>();
  /** By accepted socket, the ids in its current HTTP request. Other protocols may multiplex. */
  readonly #requests = new Map<number, string[]>();
  /** The same lists, by `Caller.read`. */
  readonly #reads: (readonly string[] | undefined)[] = [];

  constructor(
    context: ProcessContext,
    command: Pick<NodeCommand, 'cwd' | 'moved'>,
    record: RecordCall,
  ) {
    this.#context = context;
    this.#directory = command.cwd;
    this.#record = record;
    this.#maps = new SourceMaps(command);
  }

  received(events: readonly WorkerEvent[]): void {
    for (const [source, event] of events) if (source === 'tcp') this.#read(event as TcpEvent);
  }

  reported([commands, stop]: Report): void {
    const blocking = stop[0] === 'call' ? [[stop[1], stop[2]] as const] : [];
    for (const [device, command] of [...commands, ...blocking]) {
      if (device !== 'tcp' && device !== 'files') continue;
      const { caller, maps = [] } = command as Attribution;
      for (const [script, link] of maps) this.#maps.add(script, link);
      const calls =
        device === 'tcp'
          ? this.#socketCalls(command as TcpCommand)
          : this.#fileCalls((command as FileCommand).call);
      for (const call of calls) this.#report(call, caller);
    }
  }

  #read(event: TcpEvent): void {
    if (event.type !== 'data') return;
    const { id, bytes } = event;
    if (id > 0) {
      this.#decoders.get(id)?.push('callee', Buffer.from(bytes));
      return;
    }
    if (payloadType(bytes, 'caller').includes(' /')) this.#requests.set(id, []);
    const ids = this.#requests.get(id);
    ids?.push(...idsIn(bytes));
    this.#reads.push(ids);
  }

  #socketCalls(command: TcpCommand): readonly Described[] {
    if (command.type === 'connect') this.#decoders.set(command.id, createDecoder());
    if (command.type === 'close' || command.type === 'reset') this.#decoders.delete(command.id);
    if (command.type !== 'write') return [];
    const { id, bytes } = command;
    if (id < 0) {
      const status = payloadType(bytes, 'callee');
      const ids = this.#requests.get(id);
      if (status === OPAQUE && ids !== undefined) return [];
      return [{ kind: 'response', name: `response ${status}`, ids: ids ?? idsIn(bytes) }];
    }
    const pieces = this.#decoders.get(id)?.push('caller', Buffer.from(bytes)) ?? [];
    return pieces.flatMap((piece): Described[] => {
      if (piece.type !== 'request') return [];
      const { name, shape } = piece.call;
      return [{ kind: 'request', name, shape, ids: idsIn(piece.bytes) }];
    });
  }

  #fileCalls(call: FileCall): readonly Described[] {
    const [operation, target] = call;
    if (call[0] === 'open') this.#paths.set(call[4], call[1]);
    // The two lowest bits are the access mode, which is 0 for reading.
    const isChange = call[0] === 'open' ? (call[2] & 3) !== 0 : FILE_CHANGES.test(operation);
    const path = typeof target === 'number' ? this.#paths.get(target) : target;
    if (!isChange || typeof path !== 'string') return [];
    // A file's content may repeat the ids of all earlier requests.
    return [{ kind: 'file', name: `${operation} ${fromRaw(posix.basename(path))}`, ids: [] }];
  }

  #report(call: Described, caller: Caller | undefined): void {
    const lines = (caller?.frames ?? []).flatMap((frame) => this.#maps.lineOf(frame) ?? []);
    // The worker cannot follow the queues of a driver that is part of a bundle.
    const isBundled = call.kind === 'request' && isPackageFile(lines[0]?.file ?? '');
    const own = lines.filter(
      ({ file, line }, index) =>
        !isPackageFile(file) &&
        (file !== lines[index - 1]?.file || line !== lines[index - 1]?.line),
    );
    this.#record({
      ...call,
      time: this.#context.now(),
      node: this.#context.node,
      directory: this.#directory,
      stack: isBundled ? [] : own.slice(0, STACK_LINES_MAX),
      servedIds: isBundled ? [] : (this.#reads[caller?.read ?? -1] ?? []),
    });
  }
}

function idsIn(bytes: Uint8Array): readonly string[] {
  return requestIdsIn(Buffer.from(bytes).toString('latin1'));
}
