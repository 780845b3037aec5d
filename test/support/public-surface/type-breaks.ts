// Compares a released type with today's. The compiler's assignability does not suffice: it would
// reject a union that grew, and any class with private members.

import ts from 'typescript-6';
import { isOurs } from './exports.ts';

const { Any, Unknown, Undefined, Null, Instantiable, Intersection } = ts.TypeFlags;
const OPPOSITE = { read: 'written', written: 'read' };

/**
 * Returns `compare(before, after, use, path)`, which lists the changes that break a program. `use`
 * says whether the program gets the value from Ordeal (`read`) or supplies it (`written`).
 */
export function typeComparer(checker) {
  const seen = new Map();
  const show = (type) => checker.typeToString(type);

  function compare(before, after, use, path) {
    if (before === after || (before.flags | after.flags) & (Any | Instantiable)) return [];
    const key = `${before.id} ${after.id} ${use}`;
    if (seen.has(key)) return seen.get(key);
    seen.set(key, []);
    const name = [before.aliasSymbol, before.symbol].find(
      (symbol) => symbol && isOurs(symbol) && /^[A-Z]/.test(symbol.name),
    )?.name;
    const step = before.isUnion() || after.isUnion() ? compareUnions : compareSingles;
    const breaks = [...new Set(step(before, after, use, name ?? path))];
    seen.set(key, breaks);
    return breaks;
  }

  function compareUnions(before, after, use, path) {
    const [old, current] = [before, after].map((type) => (type.isUnion() ? type.types : [type]));
    const has = (types, flag) => types.some((type) => type.flags & (flag | Unknown));
    if (use === 'read' && [Undefined, Null].some((flag) => has(current, flag) && !has(old, flag)))
      return [`${path} may now be absent`];
    const needed = use === 'read' ? old.filter(({ flags }) => !(flags & (Undefined | Null))) : old;
    return needed.flatMap((type) => {
      const [closest] = current.toSorted((a, b) => likeness(type, b) - likeness(type, a));
      return compare(type, closest, use, path);
    });
  }

  function likeness(before, after) {
    if (!isObject(before)) return Number(checker.isTypeAssignableTo(before, after));
    if (!isObject(after)) return -Infinity;
    if (show(before) === show(after)) return Number.MAX_VALUE;
    const scores = before.getProperties().map((property) => {
      const other = after.getProperty(property.name);
      if (other === undefined) return -1;
      const [a, b] = [property, other].map((each) => checker.getTypeOfSymbol(each));
      return a.isLiteral() && a === b
        ? 100
        : 1 + Number(isRequired(property) === isRequired(other));
    });
    const isCallable = (type) => type.getCallSignatures().length > 0;
    return scores.reduce((a, b) => a + b, Number(isCallable(before) === isCallable(after)));
  }

  function compareSingles(before, after, use, path) {
    // The wording of descriptions is not covered.
    if (before.isStringLiteral() && before.value.includes(' ')) return [];
    if (
      !isObject(before) ||
      !isObject(after) ||
      checker.isArrayType(before) !== checker.isArrayType(after)
    ) {
      const [from, to] = use === 'read' ? [after, before] : [before, after];
      return checker.isTypeAssignableTo(from, to) ? [] : [`${path} was ${show(before)}`];
    }
    // Arrays, promises and other built-in generic types.
    if (
      before.target &&
      before.target === after.target &&
      before.objectFlags & ts.ObjectFlags.Reference
    ) {
      const types = checker.getTypeArguments(after);
      return checker
        .getTypeArguments(before)
        .flatMap((type, at) => compare(type, types[at], use, path));
    }
    const [index, newIndex] = [before, after].map((type) => type.getStringIndexType());
    return [
      ...(index && newIndex ? compare(index, newIndex, use, path) : []),
      ...compareProperties(before, after, use, path),
      ...[ts.SignatureKind.Call, ts.SignatureKind.Construct].flatMap((kind) => {
        const overloads = checker.getSignaturesOfType(after, kind);
        return checker.getSignaturesOfType(before, kind).flatMap((signature) => {
          const results = overloads.map((each) => compareCalls(signature, each, use, path));
          return results.sort((a, b) => a.length - b.length)[0] ?? [`${path} cannot be called`];
        });
      }),
    ];
  }

  function compareProperties(before, after, use, path) {
    // A program cannot make an instance of a class by listing its members.
    const isBuilt = use === 'written' && !(after.symbol?.flags & ts.SymbolFlags.Class);
    const added = publicOf(after).filter(
      (property) =>
        isBuilt && isRequired(property) && !isRequired(before.getProperty(property.name)),
    );
    return [
      ...added.map(({ name }) => `${path}.${name} is now required`),
      ...publicOf(before).flatMap((property) => {
        const [other, place] = [after.getProperty(property.name), `${path}.${property.name}`];
        if (other === undefined) return [`${place} is missing`];
        const [a, b] = [property, other].map((each) => checker.getTypeOfSymbol(each));
        return compare(a, b, isBuilt ? use : 'read', place);
      }),
    ];
  }

  function compareCalls(before, after, use, path) {
    if (use === 'read' && after.minArgumentCount > before.minArgumentCount)
      return [`${path} needs more arguments`];
    if (after.parameters.length < before.parameters.length) return [`${path} has fewer parameters`];
    return [
      ...before.parameters.flatMap((parameter, at) => {
        const [a, b] = [before, after].map((each) => each.getTypeParameterAtPosition(at));
        return compare(a, b, OPPOSITE[use], `${path}(${parameter.name})`);
      }),
      ...compare(before.getReturnType(), after.getReturnType(), use, `${path}()`),
    ];
  }

  return compare;
}

const isObject = ({ flags }) => flags & (ts.TypeFlags.Object | Intersection);
const isRequired = (property) => property && !(property.flags & ts.SymbolFlags.Optional);
const publicOf = (type) => type.getProperties().filter(({ name }) => !/^(#|__)/.test(name));
