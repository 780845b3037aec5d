// Writes the commented fields of a drafted config as YAML.

import { Document, isScalar, visit } from 'yaml';
import type { Json } from '../base/json.ts';
import type { ServerDraft } from '../clients/ready/server-facts.ts';

export type DraftFields = NonNullable<ServerDraft['fields']>;

/** With the indentation of a system's fields, a comment has at most 120 columns. */
const COMMENT_LINE = /\S.{0,113}(?=\s|$)|\S+/g;

/** A key that recurs is written once, at its last place. Maps are merged, and other values replaced. */
export function fieldLines(fields: DraftFields): readonly string[] {
  const merged = (key: string): Json | undefined => {
    const all = fields.filter(({ values }) => key in values).map(({ values }) => values[key]);
    return all.every(isMap) ? Object.assign({}, ...all) : all.at(-1);
  };
  const lastWith = (key: string): DraftFields[number] | undefined =>
    fields.findLast(({ values }) => key in values);
  return fields.flatMap((field) => {
    const keys = Object.keys(field.values).filter((key) => lastWith(key) === field);
    const absorbed = fields.filter(
      (other) =>
        other !== field &&
        Object.keys(other.values).length > 0 &&
        Object.entries(other.values).every(([key, value]) => keys.includes(key) && isMap(value)),
    );
    if (keys.length === 0 && Object.keys(field.values).length > 0) return [];
    const comments = [...absorbed, field].flatMap(
      ({ comment }) => comment.match(COMMENT_LINE) ?? [],
    );
    return [
      ...comments.map((line) => `# ${line}`),
      ...keys.flatMap((key) => yamlLines(key, merged(key))),
    ];
  });
}

function isMap(value: Json | undefined): boolean {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

/** A collection of scalars takes one line. */
function yamlLines(key: string, value: Json | undefined): readonly string[] {
  const document = new Document({ [key]: value }, { aliasDuplicateObjects: false });
  visit(document, {
    Seq(_, node) {
      node.flow = node.items.every(isScalar);
    },
    Map(_, node) {
      node.flow = node !== document.contents && node.items.every((pair) => isScalar(pair.value));
    },
  });
  // A folded command is hard to read and to edit.
  const lineWidth = typeof value === 'string' ? 0 : 116;
  const lines = document.toString({ lineWidth }).trimEnd().split('\n');
  return lines.map((line) => line.replace(/^( *[\w.-]+: )\[ (.*) \]$/, '$1[$2]'));
}
