// Reads a `tls` setting of a config.

import { fillKnown } from '../clients/template.ts';
import type { TlsSetting } from '../clients/tls/settings.ts';
import { tlsVariables } from '../clients/tls/variables.ts';
import type { ConfigVariables } from './variables.ts';

/**
 * Fills in the variables of a setting that matches `tlsSchema`. Its key and any problem with its
 * files are added to `variables`, so that only commands that run the system need the files.
 */
export function readTls(
  written: TlsSetting | undefined,
  variables: ConfigVariables,
  placeOf: (field: string) => string = () => '',
): TlsSetting | undefined {
  const setting = fillTls(written, variables, placeOf);
  variables.used.push(...tlsVariables(setting, variables.folder, placeOf));
  return setting;
}

/** Like `readTls`, but loads no file. For a setting that is merged with another one first. */
export function fillTls(
  written: TlsSetting | undefined,
  variables: ConfigVariables,
  placeOf: (field: string) => string,
): TlsSetting | undefined {
  if (typeof written !== 'object') return written;
  const fields = Object.entries(written).map(([field, value]) => {
    if (typeof value !== 'string') return [field, value];
    const count = variables.used.length;
    variables.use(value, placeOf(field));
    if (field !== 'key' && field !== 'passphrase') {
      // A host name or a path must stay readable in an error.
      const added = variables.used.splice(count);
      variables.used.push(...added.map((each) => ({ ...each, isPublic: true })));
    }
    return [field, fillKnown(value, variables.scope)];
  });
  return Object.fromEntries(fields);
}
