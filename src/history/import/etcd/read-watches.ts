// Reads the watch.json files of etcd's robustness tests.

import { InputError } from '../../../base/errors.ts';
import type { EtcdWatch, EtcdWatchEvent } from '../../etcd-types.ts';
import { parseJsonLine } from '../../jsonl.ts';
import type { Place } from '../../place.ts';
import { GoStruct } from './go-struct.ts';
import { valueIn } from './operation.ts';
import { readObjects } from './read-report.ts';

const RESPONSE_FIELDS = ['Events', 'IsProgressNotify', 'Revision', 'Time', 'Error'];

/** Throws `InputError`. */
export async function readEtcdWatches(files: readonly string[]): Promise<EtcdWatch[]> {
  const byFile: EtcdWatch[][] = [];
  for (const file of files) {
    const watches = await readObjects([file], parseWatch);
    // etcd writes no file for a client without watches.
    if (watches.length === 0) {
      throw new InputError({ message: `${file} has no watches; restore it, or delete it` });
    }
    byFile.push(watches);
  }
  return byFile.flat();
}

function parseWatch(text: string, place: Place): EtcdWatch {
  const watch = new GoStruct(parseJsonLine(text, place), '', place).require('Request');
  const request = watch
    .only('Request', 'Responses')
    .struct('Request')
    .only('Key', 'Revision', 'WithPrefix', 'WithProgressNotify', 'WithPrevKV');
  return {
    source: `${place.file}:${place.line}`,
    key: request.text('Key'),
    isPrefix: request.flag('WithPrefix'),
    revision: request.integer('Revision'),
    responses: watch.list('Responses').map((response) => ({
      events: response
        .only(...RESPONSE_FIELDS)
        .list('Events')
        .map(eventOf),
      progress: response.flag('IsProgressNotify') ? response.integer('Revision') : null,
    })),
  };
}

function eventOf(event: GoStruct): EtcdWatchEvent {
  const type = event.require('Type', 'Key', 'Revision').text('Type');
  if (type !== 'put-operation' && type !== 'delete-operation') throw event.unsupported('Type');
  const previous = event.struct('PrevValue');
  return {
    key: event.text('Key'),
    value: type === 'put-operation' ? valueIn(event) : null,
    revision: event.integer('Revision'),
    isCreate: event.flag('IsCreate'),
    previous: event.has('PrevValue')
      ? { value: valueIn(previous), revision: previous.integer('ModRevision') }
      : null,
  };
}
