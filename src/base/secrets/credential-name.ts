// Recognises names such as `DB_PASSWORD` and `apiKey`.

const CREDENTIAL =
  /passw(or)?d|passphrase|credential|(secret|token|cookie|(require|db|pg|\b)pass|\bpwd?|\bauthorization|\bsalt|(api|access|private|signing|encryption|master|jwt|app) ?key)\b/i;
/** `TOKEN_URL` and `--password-file` describe a credential, but do not contain it. */
const ABOUT_CREDENTIAL =
  /[-_.](file|path|dir|ur[il]|endpoint|domain|name|header|type|algorithm|encryption|issuer|audience|ttl|lifetime|expiry|expiration|expires_in|length|rounds|secure|same_?site|enabled)\W{0,3}$|allow_empty/i;

export function namesCredential(text: string): boolean {
  return CREDENTIAL.test(text.replace(/[_-]|(?<=[a-z])(?=[A-Z])/g, ' '));
}

/** Whether the value of a variable, key or flag of this name is a credential. */
export function isCredential(name: string): boolean {
  return namesCredential(name) && !ABOUT_CREDENTIAL.test(name);
}
