// Reads values from an HTML page. It is loaded on demand.

import { selectAll } from 'css-select';
import { DomUtils, parseDocument } from 'htmlparser2';

type Element = ReturnType<typeof DomUtils.findAll>[number];

const VALUE_ATTRIBUTES: ReadonlyMap<string, string> = new Map([
  ['input', 'value'],
  ['meta', 'content'],
]);

/** Throws if the selector is invalid. */
export function selectInHtml(html: string, css: string, attribute?: string): readonly string[] {
  return (selectAll(css, parseDocument(html).children) as Element[]).flatMap((element) => {
    const name = attribute?.toLowerCase() ?? VALUE_ATTRIBUTES.get(element.name);
    return name === undefined
      ? DomUtils.textContent(element).trim()
      : (element.attribs[name] ?? []);
  });
}
