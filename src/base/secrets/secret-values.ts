// Distinguishes secrets from settings, by their names and values. docs/reference/secrets.md has the rules.

import { isCredential } from './credential-name.ts';
import { looksGenerated } from './looks-generated.ts';

export { isCredential, looksGenerated };

/** A word, a number, or something as short as `v2` or `512mb`. */
const ORDINARY_PART = /^([A-Z]?[a-z]{0,15}|[A-Z]{1,15}|\d+|[a-z\d]{1,5})$/;
/** The name of a switch or a small number, as in `forceSync=no`. */
const SETTING_NAME =
  /(?<=^|[. ])[a-z]{3,15}(?:[A-Z][a-z]{2,15}){1,4}(?==(?:yes|no|true|false|on|off|\d{1,5})(?: |$))/g;
const DEFAULT_PASSWORD =
  /^(password|secret|example|default|postgres(ql)?|mysql|mariadb|mongo(db)?|redis|rabbitmq|elastic|root|admin|guest|test|true|false|Bearer|Basic)$/;
const URL_PASSWORD = /:\/\/[^/@:\s]*:([^/@\s]+)@/g;
/** The value is in a lookahead, because it may contain further assignments. */
const ASSIGNMENT =
  /(?<![\w./-])([\w.-]{1,80})(?:["']? ?=|["']:|: ) *(?="([^"\n]{1,4096})"|'([^'\n]{1,4096})'|([^\s;&,"']{1,256}))/g;

export function isOrdinary(value: string): boolean {
  return value
    .replace(SETTING_NAME, (name) => (isCredential(name) ? name : ''))
    .split(/[-_.,:/= ]/)
    .every((part) => ORDINARY_PART.test(part));
}

/** These protect nothing, and are common words in logs. */
export function isDefaultPassword(value: string): boolean {
  return DEFAULT_PASSWORD.test(value);
}

/** The keys and passwords in a secret of any format, such as JSON or `.pgpass`. */
export function generatedWordsIn(text: string): readonly string[] {
  return text.split(/[\s"'=:,;<>]+/).filter(looksGenerated);
}

/** The passwords inside a URL, a connection string or a settings file. */
export function credentialsIn(text: string): readonly string[] {
  const assigned = [...text.matchAll(ASSIGNMENT)].flatMap(([, name = '', ...forms]) =>
    isCredential(name) ? forms.join('') : [],
  );
  return [...urlPasswordsIn(text), ...assigned].filter((value) => !isDefaultPassword(value));
}

export function urlPasswordsIn(text: string): readonly string[] {
  return [...text.matchAll(URL_PASSWORD)].map(([, password = '']) => password);
}

/** The variables that follow a credential's name, as in `--password $A` and `token=${B}`. */
export function labelledVariablesIn(written: string): ReadonlySet<string> {
  const names = written.split(/(?<!\\)\n/).flatMap((line) =>
    line.split(/[\s\\]+/).flatMap((word, index, words) => {
      const [prefix = '', ...references] = word.split('$');
      const previous = words[index - (words[index - 1] === '=' ? 2 : 1)] ?? '';
      const isLabelled = isCredential(prefix) || labelsCredential(previous);
      return isLabelled ? references.flatMap((each) => /\w+/.exec(each)?.[0] ?? []) : [];
    }),
  );
  return new Set(names);
}

/** Whether a credential follows this key or word. `--token=$A` has its value already. */
export function labelsCredential(word: string): boolean {
  return !/\$|=./.test(word) && isCredential(word);
}
