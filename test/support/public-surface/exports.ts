// The names that a checkout's entry points export, and the members of the exported types.

import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import ts from 'typescript-6';

export function exportLines({ root, manifest }) {
  const entries = entriesOf(manifest, (types) => sourceOf(root, types));
  const { checker, exportsOf } = compile(root, [...entries.values()]);
  return [...entries].flatMap(([entry, source]) =>
    exportsOf(source).flatMap(({ name, symbol, isValue, isType }) => [
      ...(isValue ? [`value ${entry} ${name}`] : []),
      ...(isType ? [`type ${entry} ${name}`] : []),
      ...membersOf(symbol, checker).map((member) => `type ${entry} ${name}.${member}`),
    ]),
  );
}

/** The file of each entry point. `locate` gets the path of its declarations. */
export function entriesOf(manifest, locate) {
  return new Map(
    Object.entries(manifest.exports).flatMap(([path, { types }]) =>
      types === undefined ? [] : [[join('ordeal', path), locate(types)]],
    ),
  );
}

export function compile(root, files) {
  const { compilerOptions } = ts.parseConfigFileTextToJson(
    'tsconfig.json',
    readFileSync(join(root, 'tsconfig.json'), 'utf8'),
  ).config;
  const { options } = ts.convertCompilerOptionsFromJson({ ...compilerOptions, types: [] }, root);
  const program = ts.createProgram(files, options);
  const checker = program.getTypeChecker();
  const exportsOf = (file) => {
    const module = checker.getSymbolAtLocation(program.getSourceFile(file));
    return checker.getExportsOfModule(module).map((exported) => {
      const isAlias = exported.flags & ts.SymbolFlags.Alias;
      const symbol = isAlias ? checker.getAliasedSymbol(exported) : exported;
      const isValue = symbol.flags & ts.SymbolFlags.Value && !isTypeOnly(exported);
      return { name: exported.name, symbol, isValue, isType: symbol.flags & ts.SymbolFlags.Type };
    });
  };
  return { checker, exportsOf };
}

export function isOurs({ declarations = [] }) {
  return declarations.some((each) => !each.getSourceFile().fileName.includes('node_modules'));
}

/** `./types/src/library/elle.d.ts` is generated from `src/library/elle.ts`. */
export function sourceOf(root, declarations) {
  const source = join(root, declarations.replace(/^\.\/\w+\/(.*)\.d\.ts$/, '$1.ts'));
  if (!existsSync(source)) throw new Error(`found no source for ${declarations}`);
  return source;
}

function isTypeOnly(exported) {
  return exported.declarations.some(ts.isTypeOnlyImportOrExportDeclaration);
}

/** The properties that Ordeal declares for a type, or for any alternative of a union. */
function membersOf(symbol, checker) {
  if (!(symbol.flags & ts.SymbolFlags.Type)) return [];
  const type = checker.getDeclaredTypeOfSymbol(symbol);
  return (type.isUnion() ? type.types : [type])
    .flatMap((each) => checker.getPropertiesOfType(each))
    .filter(isOurs)
    .map(({ name }) => name)
    .filter((name) => /^[A-Za-z]\w*$/.test(name));
}
