// The names that a checkout's entry points export, and the members of the exported types.

import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import ts from 'typescript';

export function exportLines({ root, manifest }) {
  const entries = Object.entries(manifest.exports).flatMap(([path, target]) =>
    target.types === undefined ? [] : [[join('ordeal', path), sourceOf(root, target.types)]],
  );
  const { compilerOptions } = ts.parseConfigFileTextToJson(
    'tsconfig.json',
    readFileSync(join(root, 'tsconfig.json'), 'utf8'),
  ).config;
  const { options } = ts.convertCompilerOptionsFromJson({ ...compilerOptions, types: [] }, root);
  const program = ts.createProgram(
    entries.map(([, source]) => source),
    options,
  );
  const checker = program.getTypeChecker();
  return entries.flatMap(([entry, source]) => {
    const module = checker.getSymbolAtLocation(program.getSourceFile(source));
    return checker.getExportsOfModule(module).flatMap((exported) => {
      const isAlias = exported.flags & ts.SymbolFlags.Alias;
      const symbol = isAlias ? checker.getAliasedSymbol(exported) : exported;
      const isValue = symbol.flags & ts.SymbolFlags.Value && !isTypeOnly(exported);
      const name = `${entry} ${exported.name}`;
      return [
        ...(isValue ? [`value ${name}`] : []),
        ...(symbol.flags & ts.SymbolFlags.Type ? [`type ${name}`] : []),
        ...membersOf(symbol, checker).map((member) => `type ${name}.${member}`),
      ];
    });
  });
}

/** `./types/src/library/elle.d.ts` is generated from `src/library/elle.ts`. */
function sourceOf(root, declarations) {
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
  const isOurs = ({ declarations = [] }) =>
    declarations.some((each) => !each.getSourceFile().fileName.includes('node_modules'));
  return (type.isUnion() ? type.types : [type])
    .flatMap((each) => checker.getPropertiesOfType(each))
    .filter(isOurs)
    .map(({ name }) => name)
    .filter((name) => /^[A-Za-z]\w*$/.test(name));
}
