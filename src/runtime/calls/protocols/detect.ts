// Recognises a connection's protocol from its first bytes.

import type { Decoder } from '../decoder.ts';
import { AmqpParser, startsAmqp } from './amqp.ts';
import { HttpParser, startsHttp } from './http.ts';
import { Http2Parser, startsHttp2, startsHttp2Server } from './http2.ts';
import { MongoParser, startsMongo } from './mongodb.ts';
import { MysqlParser, startsMysql } from './mysql.ts';
import { giveUp, type Parser, type Side } from './parser.ts';
import { PostgresParser, startsPostgres } from './postgresql.ts';
import { RedisParser, startsRedis } from './redis.ts';
import { StreamDecoder } from './stream-decoder.ts';

interface Signature {
  readonly firstSpeaker: Side;
  /** Null if it needs more bytes. */
  readonly matches: (data: Buffer) => boolean | null;
  readonly Parser: new () => Parser;
}

const SIGNATURES: readonly Signature[] = [
  { firstSpeaker: 'caller', matches: startsPostgres, Parser: PostgresParser },
  { firstSpeaker: 'caller', matches: startsRedis, Parser: RedisParser },
  { firstSpeaker: 'caller', matches: startsHttp2, Parser: Http2Parser },
  { firstSpeaker: 'callee', matches: startsHttp2Server, Parser: Http2Parser },
  { firstSpeaker: 'caller', matches: startsHttp, Parser: HttpParser },
  { firstSpeaker: 'caller', matches: startsAmqp, Parser: AmqpParser },
  { firstSpeaker: 'caller', matches: startsMongo, Parser: MongoParser },
  { firstSpeaker: 'callee', matches: startsMysql, Parser: MysqlParser },
];

export function createDecoder(): Decoder {
  let parser: Parser | null = null;
  const reader =
    (from: Side): Parser[Side] =>
    (data) => {
      parser ??= detect(from, data);
      return parser === null ? null : parser[from](data);
    };
  return new StreamDecoder({ caller: reader('caller'), callee: reader('callee') });
}

function detect(from: Side, data: Buffer): Parser | null {
  let needsMore = false;
  for (const signature of SIGNATURES) {
    const isMatch = signature.firstSpeaker === from && signature.matches(data);
    if (isMatch) return new signature.Parser();
    needsMore ||= isMatch === null;
  }
  return needsMore ? null : giveUp('unknown protocol');
}
