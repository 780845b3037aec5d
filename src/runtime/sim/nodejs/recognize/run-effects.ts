// Estimates what a RUN instruction does to a program's files, without running it.

import { posix } from 'node:path';

export interface RunEffects {
  /** The commands that a developer can also run in the project, such as `npm run build`. */
  readonly builds: readonly string[];
  readonly installsPackages: boolean;
  /** Whether another command may produce or change the program's files. */
  readonly isOpaque: boolean;
  /** The directories that `mkdir` creates. */
  readonly directories: readonly string[];
  /** The paths below which it may change owners or modes. */
  readonly granted: readonly string[];
}

const INSTALL = /^(yarn( +--\S+)*$|(npm|pnpm|yarn)( +-\S+)* +(ci|i|install|clean-install)( |$))/;
const HARMLESS = [
  /^(npm|pnpm|yarn)( +-\S+)* +(add|audit|cache|config|dedupe|fetch|global|prune|rebuild|set|store|workspaces +focus|-v|--version|(run +)?(test|lint))( |$)/,
  /^(corepack|apk|apt|apt-get|yum|dnf|microdnf|update-ca-certificates|node-prune|setcap)( |$)/,
  /^(mkdir|chown|chmod|chgrp|adduser|addgroup|(user|group)(add|mod)|node +(-v|--version))( |$)/,
  /^(cd|set|export|echo|ls|pwd|true|exit|test|\[|fi)( |$)/,
];
const BUILD =
  /^(np[mx]|pnpm|yarn|node|make|tsc|tsup|nest|nx|turbo|babel|swc|esbuild|webpack|prisma|\S*node_modules\/\S+)( |$)/;
const FILE_TOOL = /^(rm|mv|cp|ln|touch) /;
/** These commands write the file in their last argument. */
const EDITOR = /^((sed|perl)( \S+)* (-\w*i|--in-place)|(patch|tee|touch|cp|mv) )/;
const SYSTEM_PATHS = [
  /^\/(var\/(lib\/apt|cache|log)|tmp|dev|etc\/(localtime|timezone)|(usr\/(local\/)?)?s?bin)([/*]|$)/,
  // Programs are also installed in /usr/share.
  /^\/usr\/share\/(doc(-base)?|man|info|groff|lintian|locale|i18n|zoneinfo|fonts|icons|keyrings|ca-certificates)([/*]|$)/,
  /^(\/root|~)\/\./,
];
const PACKAGE_PATH = /(^|\/)(node_modules\/?|node_modules\/\.cache|\.npmrc)$/;

/** Whether a path belongs to the system or to packages, and not to the program. */
function isForeign(path: string, workingDir: string): boolean {
  if (PACKAGE_PATH.test(path)) return true;
  const isInBuild = workingDir.startsWith('/tmp/') && path.startsWith(`${workingDir}/`);
  return !isInBuild && SYSTEM_PATHS.some((pattern) => pattern.test(path));
}

export function effectsOf(script: string, workingDir: string): RunEffects {
  const builds: string[] = [];
  const directories: string[] = [];
  const granted: string[] = [];
  let cwd = workingDir;
  let installsPackages = false;
  let isOpaque = false;
  const quiet = script.replace(/\d?>>? *(&\d|[^\s;&|]+)/g, (text, target: string) =>
    target.startsWith('&') || isForeign(target, workingDir) ? '' : text,
  );
  for (const part of quiet.split(/[;&|\n]+/)) {
    const written = part.trim().replace(/^(if|then|elif|else) +/, '');
    const command = written.replace(/^(\w+=("[^"]*"|\S*) +)+/, '');
    const [name = '', ...words] = command
      .replace(/["']/g, '')
      .replace(/ -p?m +\S+/, '')
      .split(/\s+/);
    const paths = words.filter((word) => !word.startsWith('-'));
    if (name === 'cd') cwd = posix.resolve(cwd, paths[0] ?? '');
    if (name === 'mkdir')
      directories.push(
        ...paths.filter((path) => !/[${~]/.test(path)).map((path) => posix.resolve(cwd, path)),
      );
    for (const path of grantedBy(command, paths))
      granted.push(
        /[${~]/.test(cwd + path) ? '/' : posix.resolve(cwd, path.replace(/[^/]*[*?[].*/, '')),
      );
    if (/^(#|$)/.test(name)) continue;
    if (/[>`(]/.test(command)) isOpaque = true;
    else if (INSTALL.test(command)) installsPackages ||= !command.includes('--ignore-scripts');
    else if (HARMLESS.some((pattern) => pattern.test(command))) continue;
    else if (BUILD.test(command)) {
      builds.push(
        cwd === workingDir ? command : `(cd ${posix.relative(workingDir, cwd)} && ${command})`,
      );
    } else
      isOpaque ||= !FILE_TOOL.test(command) || !paths.every((one) => isForeign(one, workingDir));
  }
  return { builds, installsPackages, isOpaque, directories, granted: isOpaque ? ['/'] : granted };
}

/** `operands` are the command's arguments without its flags. */
function grantedBy(command: string, operands: readonly string[]): readonly string[] {
  if (/^ch(own|mod|grp) /.test(command))
    return operands.slice(command.includes('--reference') ? 0 : 1);
  if (/^mkdir (.* )?-(\w*m|-mode)/.test(command)) return operands;
  // A link, such as a log that points to /dev/stdout, has the permissions of its target.
  if (/^ln .* \/(dev|tmp)\b/.test(command)) return operands.slice(-1);
  // A user owns its home directory.
  if (/^(adduser|useradd|usermod) /.test(command))
    return (command.match(/[$/][^\s"']*/g) ?? []).filter((path) => !path.includes('bin/'));
  return [];
}

/** The files that a script visibly writes, apart from those of the system. */
export function editedFiles(script: string, workingDir: string): readonly string[] {
  // Quoted text, such as a program for sed, may contain separators.
  const plain = script.replace(/'[^']*'|"(\\.|[^"\\])*"/g, (text) =>
    text.slice(1, -1).replace(/[\s;&|<>]/g, '_'),
  );
  let cwd = workingDir;
  return plain.split(/[;&|\n]+/).flatMap((part) => {
    const command = part.replace(/\d?[<>]+ *\S*/g, '').trim();
    const last = command.split(/\s+/).at(-1) ?? '';
    if (command.startsWith('cd ')) cwd = posix.resolve(cwd, last);
    const redirected = part.match(/(?<=> *)[^\s>]+/g) ?? [];
    return [...redirected, ...(EDITOR.test(command) ? [last] : [])]
      .filter((path) => !/^[$~]/.test(path))
      .map((path) => posix.resolve(cwd, path))
      .filter((path) => !isForeign(path, workingDir));
  });
}
