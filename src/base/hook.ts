// Sets the callback of an object that was made before whoever listens to it.

/**
 * `owner[name] = callback`, for what lives no longer than a run. V8 takes a function that is
 * written right behind `owner.name =` for a method that will stay, and makes it in the old
 * generation. From there it keeps all that it can reach, which is the whole run, until the next
 * full collection: every run of a search would be copied twice after it is over.
 */
export function hook<Owner, Name extends keyof Owner>(
  owner: Owner,
  name: Name,
  callback: Owner[Name],
): void {
  owner[name] = callback;
}
