// Finds the operation that a GraphQL document runs, without its arguments.

export interface GraphqlOperation {
  readonly type: string;
  /** Empty if it is anonymous. */
  readonly name: string;
  /** Its top-level fields and fragments, without aliases. */
  readonly fields: readonly string[];
}

const TOKEN = /"""(?:\\"""|[\s\S])*?(?:"""|$)|"(?:\\.|[^"\\])*"?|#.*|@?\w+|[^\s,]/g;
const NAME = /^[a-z_]\w*$/i;
const DEFINITION = /^(query|mutation|subscription|fragment)$/;

/** Null if the text is not GraphQL. Other APIs also have a parameter named `query`. */
export function findOperation(document: string, wanted: string): GraphqlOperation | null {
  const operations: GraphqlOperation[] = [];
  let [head, fields]: [string[], string[]] = [[], []];
  let depth = 0;
  for (const token of outline(document)) {
    if (token === '{') depth++;
    else if (depth === 0) head.push(token);
    else if (token === '}') {
      if (--depth > 0) continue;
      const [type = 'query', name = ''] = head;
      if (!DEFINITION.test(type) || fields.length === 0) return null;
      if (type !== 'fragment') operations.push({ type, name, fields: [...new Set(fields)] });
      [head, fields] = [[], []];
    } else if (!NAME.test(token) && !':.'.includes(token)) return null;
    else if (depth === 1 && token === ':') fields.pop();
    else if (depth === 1 && token !== '.') fields.push(token);
  }
  if (depth > 0 || head.length > 0) return null;
  return operations.find(({ name }) => name === wanted) ?? operations[0] ?? null;
}

/** The tokens without comments, directives, arguments and variables. */
function* outline(document: string): Generator<string> {
  let depth = 0;
  for (const [token] of document.matchAll(TOKEN)) {
    if (token === '(') depth++;
    else if (token === ')') depth--;
    else if (depth === 0 && !/^[#@]/.test(token)) yield token;
  }
}
