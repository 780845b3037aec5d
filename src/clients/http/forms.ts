// Encodes the fields of a form, as URL parameters or as multipart/form-data.

import { basename, resolve } from 'node:path';
import { LIMITS } from '../../base/input/limits.ts';
import { readBytes } from '../../base/input/read-file.ts';
import { isObject, type Json, type JsonObject } from '../../base/json.ts';
import type { FilePart } from '../../config/steps/definition.ts';
import { fill, fillText, type Scope, textOfValue } from '../template.ts';

/** A list repeats its name, and an object becomes `user[name]=…`. */
export function encodeForm(fields: JsonObject): string {
  const pairsOf = (name: string, value: Json): [string, string][] => {
    if (Array.isArray(value)) return value.flatMap((each) => pairsOf(name, each));
    if (!isObject(value)) return [[name, textOfValue(value)]];
    return Object.entries(value).flatMap(([key, each]) => pairsOf(`${name}[${key}]`, each));
  };
  return String(new URLSearchParams(Object.entries(fields).flatMap((each) => pairsOf(...each))));
}

export function encodeMultipart(
  templates: JsonObject,
  scope: Scope,
  folder: string,
): readonly [type: string, body: Buffer] {
  const parts = Object.entries(templates).map(([name, template]) =>
    partOf(
      fillText(name, scope),
      isObject(template) ? template : { content: template },
      scope,
      folder,
    ),
  );
  let boundary = 'ordeal-boundary';
  while (parts.some((part) => part.includes(boundary))) boundary += '0';
  const framed = parts.flatMap((part) => [
    Buffer.from(`--${boundary}\r\n`),
    part,
    Buffer.from('\r\n'),
  ]);
  return [
    `multipart/form-data; boundary=${boundary}`,
    Buffer.concat([...framed, Buffer.from(`--${boundary}--\r\n`)]),
  ];
}

function partOf(name: string, part: FilePart, scope: Scope, folder: string): Buffer {
  const { file, content = '', filename = file && basename(file) } = part;
  const { type = filename && 'application/octet-stream' } = part;
  const quoted = (text: string): string => `"${text.replace(/["\\\r\n]/g, encodeURIComponent)}"`;
  const head = [
    `Content-Disposition: form-data; name=${quoted(name)}`,
    filename ? `; filename=${quoted(fillText(filename, scope))}` : '',
    type ? `\r\nContent-Type: ${type}` : '',
  ];
  return Buffer.concat([
    Buffer.from(`${head.join('')}\r\n\r\n`),
    file === undefined
      ? Buffer.from(textOfValue(fill(content, scope) ?? null))
      : readBytes(resolve(folder, file), LIMITS.upload),
  ]);
}
