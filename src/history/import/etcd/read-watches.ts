// Reads the watch.json files of etcd's robustness tests.

import type { EtcdWatch, EtcdWatchEvent } from '../../etcd-types.ts';
import { parseJsonLine } from '../../jsonl.ts';
import type { Place } from '../../place.ts';
import type { HistorySource } from '../history-source.ts';
import { GoStruct } from './go-struct.ts';
import { valueIn } from './operation.ts';
import { readObjects } from './read-report.ts';

/** Throws `InputError`. */
export function readEtcdWatches(sources: readonly HistorySource[]): Promise<EtcdWatch[]> {
  return readObjects(sources, parseWatch);
}

function parseWatch(text: string, place: Place): EtcdWatch {
  const watch = new GoStruct(parseJsonLine(text, place), '', place).require('Request');
  const request = watch
    .struct('Request')
    .only('Key', 'Revision', 'WithPrefix', 'WithProgressNotify', 'WithPrevKV');
  return {
    source: `${place.file}:${place.line}`,
    key: request.text('Key'),
    isPrefix: request.flag('WithPrefix'),
    revision: request.integer('Revision'),
    responses: watch.list('Responses').map((response) => ({
      events: response.list('Events').map(eventOf),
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
