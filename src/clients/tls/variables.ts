// Declares the secrets of a `tls` setting before a run starts, and the problems with its files.

import type { UsedVariable } from '../../system/variables.ts';
import { loadTls, TlsSettingError } from './material.ts';
import type { TlsSetting } from './settings.ts';

export function tlsVariables(
  setting: TlsSetting | undefined,
  folder: string,
  placeOf: (field: string) => string = () => '',
): readonly UsedVariable[] {
  if (typeof setting !== 'object') return [];
  const entryOf = (field: string, value: string | undefined): UsedVariable => ({
    name: `tls.${field}`,
    value,
    place: placeOf(field),
    isRequired: false,
    isFromFile: true,
  });
  try {
    const { key, passphrase } = loadTls(setting, folder);
    return [entryOf('key', key), entryOf('passphrase', passphrase)].filter(({ value }) => value);
  } catch (problem) {
    if (!(problem instanceof TlsSettingError)) throw problem;
    return [{ ...entryOf(problem.field, undefined), problem }];
  }
}
