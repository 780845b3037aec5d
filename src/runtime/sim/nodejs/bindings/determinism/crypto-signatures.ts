// Makes signatures reproducible. OpenSSL signs first, so that invalid input gets its usual error.
// RSA PKCS #1 and EdDSA use no randomness; ECDSA is computed again with a seeded nonce.

import { binding, type Internal, load } from '../internals.ts';
import { bitLength, fromBytes, inverse, toBytes } from './big-integers.ts';
import { curveNamed, type Entropy, randomPoint } from './crypto-keys.ts';
import { wrap } from './patching.ts';

interface Signing {
  /** The key's data or handle, format, type and passphrase. */
  readonly key: Internal[];
  readonly padding: unknown;
  readonly encoding: unknown;
  digest(): Buffer;
}

/** The result of `crypto.sign`, `crypto.verify` and their Web Crypto counterparts. */
export function signJob(entropy: Entropy, args: Internal[], nativeResult: unknown): unknown {
  if (args[0] !== binding('crypto').kSignJobModeSign) return nativeResult;
  const dataAt = args.findIndex((arg, index) => index >= 5 && arg?.byteLength !== undefined);
  const [data, algorithm, , padding, encoding] = args.slice(dataAt);
  const signature = seededSignature(entropy, {
    key: args.slice(1, dataAt),
    padding,
    encoding,
    digest: () =>
      load('crypto')
        .createHash(algorithm ?? 'sha256')
        .update(ArrayBuffer.isView(data) ? data : new Uint8Array(data))
        .digest(),
  });
  return signature ? new Uint8Array(signature).buffer : nativeResult;
}

export function installSignStreams(entropy: Entropy): void {
  const { prototype } = binding('crypto').Sign;
  const hashes = new WeakMap<object, Internal>();
  wrap(prototype, 'init', (call, [algorithm], handle) => {
    call();
    hashes.set(handle, load('crypto').createHash(algorithm));
  });
  wrap(prototype, 'update', (call, args, handle) => {
    call();
    hashes.get(handle).update(...args);
  });
  wrap(prototype, 'sign', (call, args, handle) => {
    const nativeResult = call();
    const [padding, , encoding] = args.slice(-3);
    const digest = (): Buffer => hashes.get(handle).digest();
    return (
      seededSignature(entropy, { key: args.slice(0, -3), padding, encoding, digest }) ??
      nativeResult
    );
  });
}

/** Returns null if the algorithm is deterministic already. */
function seededSignature(entropy: Entropy, signing: Signing): Buffer | null {
  const { KeyObjectHandle, kKeyTypePrivate, kSigEncP1363, RSA_PKCS1_PSS_PADDING } =
    binding('crypto');
  const [source] = signing.key;
  const key = source instanceof KeyObjectHandle ? source : new KeyObjectHandle();
  if (key !== source) key.init(kKeyTypePrivate, ...signing.key);
  const type = signing.padding === RSA_PKCS1_PSS_PADDING ? 'rsa-pss' : key.getAsymmetricKeyType();
  if (['rsa', 'ed25519', 'ed448'].includes(type)) return null;
  if (type !== 'ec') throw entropy.refuse(`signing with ${type.toUpperCase()}`);

  const curve = curveNamed(entropy, key.keyDetail({}).namedCurve);
  const secret = fromBytes(Buffer.from(key.exportJwk({}, false).d, 'base64url'));
  const digest = signing.digest();
  const hash = fromBytes(digest) >> BigInt(Math.max(0, 8 * digest.length - bitLength(curve.order)));
  const nonce = randomPoint(entropy, curve);
  const r = fromBytes(nonce.x) % curve.order;
  const s = (inverse(fromBytes(nonce.d), curve.order) * (hash + r * secret)) % curve.order;
  if (signing.encoding !== kSigEncP1363) return derSequence([r, s]);
  return Buffer.concat([r, s].map((value) => toBytes(value, nonce.d.length)));
}

function derSequence(integers: bigint[]): Buffer {
  const body = integers.flatMap((value) => {
    // DER integers are signed, so the top bit must be 0.
    const bytes = toBytes(value, (bitLength(value) >> 3) + 1);
    return [0x02, bytes.length, ...bytes];
  });
  return Buffer.from([0x30, ...(body.length < 0x80 ? [] : [0x81]), body.length, ...body]);
}
