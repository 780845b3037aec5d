// Names MongoDB's commands, and classifies their replies.

import { shortHash } from '../../../base/short-hash.ts';
import type { ReplyStatus } from '../../abilities/points.ts';
import { BSON, type BsonDocument, type BsonValue, fieldsOf, numberOf, textOf } from './bson.ts';
import { identifierPattern, keyPattern, tablePattern, utf8Of } from './names.ts';
import { CONNECT, type Label, label, renamed } from './parser.ts';

const AUTHENTICATION = /^(saslStart|saslContinue|authenticate|getnonce)$/;
const SESSION = /^(ping|buildInfo|endSessions|killCursors|getParameter|connectionStatus|logout)$/i;
const READS = /^(find|getMore|aggregate|count|distinct|explain|list\w+|\w+Stats|\w+Status)$/;
/** The first value of any other command, such as `createUser`, is not a collection. */
const ON_COLLECTION =
  /^(find|insert|update|delete|findAndModify|aggregate|count|distinct|create|drop|collMod|(create|drop|list)Indexes)$/i;
const SHAPED_FIELDS: readonly string[] = [
  'filter',
  'query',
  'update',
  'updates',
  'deletes',
  'pipeline',
];
const DEPTH_MAX = 5;

/** Null for a heartbeat. */
export function describeCommand(command: BsonDocument): Label | null {
  const [verb = ''] = command.keys();
  if (/^(hello|isMaster)$/i.test(verb)) {
    if (command.has('maxAwaitTimeMS')) return null;
    return command.has('client') ? CONNECT : label('session', 'hello');
  }
  if (verb === 'replSetHeartbeat') return null;
  if (AUTHENTICATION.test(verb)) return CONNECT;
  if (SESSION.test(verb)) return label('session', verb);
  if (verb === 'commitTransaction') return label('commit', verb);
  if (verb === 'abortTransaction') return label('rollback', verb);
  if (!/^[a-z_]{1,40}$/i.test(verb)) return label('write', 'command');
  const collection = textOf(command.get(ON_COLLECTION.test(verb) ? verb : 'collection'));
  const outline = SHAPED_FIELDS.map((field) => outlineOf(command.get(field), 0)).join('');
  const role = READS.test(verb) && !/\$(out|merge):/.test(outline) ? 'read' : 'write';
  const current = label(role, verb, collection && tablePattern(utf8Of(collection)));
  const former = label(role, verb, collection && identifierPattern(collection));
  return renamed({ ...current, shape: outline && shortHash(outline) }, former.name);
}

export function needsPrimary({ name, role }: Label): boolean {
  const [verb = ''] = name.split(' ');
  return role === 'write' && (ON_COLLECTION.test(verb) || verb === 'bulkWrite');
}

export function statusOf(reply: BsonDocument): ReplyStatus {
  if (numberOf(reply.get('ok')) === 0 || reply.has('writeErrors') || reply.has('writeConcernError'))
    return 'error';
  const cursor = fieldsOf(reply.get('cursor'));
  const batch = cursor.get('firstBatch') ?? cursor.get('nextBatch');
  const count = reply.get('n') ?? fieldsOf(reply.get('lastErrorObject')).get('n');
  return (batch === undefined ? numberOf(count) : fieldsOf(batch).size) === 0 ? 'empty' : 'ok';
}

/** The field names and operators, without values, order or repeats. */
function outlineOf(value: BsonValue | undefined, depth: number): string {
  if (depth > DEPTH_MAX) return '';
  const parts = [...fieldsOf(value)].map(([name, field]) => {
    // The fields of these operators hold the application's data, whose structure may vary.
    const inner = outlineOf(
      field,
      /^\$(set|setOnInsert|push|addToSet)$/.test(name) ? Math.max(DEPTH_MAX, depth + 1) : depth + 1,
    );
    if (value?.type === BSON.array) return inner;
    return `${/^\$[a-z]+$/i.test(name) ? name : keyPattern(name)}:${inner}`;
  });
  const text = [...new Set(parts)].sort().join();
  return text && `{${text}}`;
}
