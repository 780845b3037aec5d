// Uses features whose results cannot be derived from the seed, and prints the error of each.

import crypto from 'node:crypto';
import v8 from 'node:v8';
import vm from 'node:vm';

const { privateKey: key } = crypto.generateKeyPairSync('rsa', { modulusLength: 512 });
const data = Buffer.from('a');
const stream = new ReadableStream();
const uses = {
  'crypto.generatePrime': () => crypto.generatePrimeSync(64),
  'crypto.publicEncrypt': () => crypto.publicEncrypt(key, data),
  'signing with RSA-PSS': () =>
    crypto.sign('sha256', data, { key, padding: crypto.constants.RSA_PKCS1_PSS_PADDING }),
  'a DSA key': () => crypto.generateKeyPairSync('dsa', { modulusLength: 1024 }),
  'a Diffie-Hellman key': () => crypto.getDiffieHellman('modp14').generateKeys(),
  'a Diffie-Hellman prime': () => crypto.createDiffieHellman(512),
  'curve secp224r1': () => crypto.createECDH('secp224r1').generateKeys(),
  'encrypting a private key': () =>
    key.export({ format: 'pem', type: 'pkcs8', cipher: 'aes128', passphrase: 'a' }),
  'transferring a ReadableStream': () => structuredClone(stream, { transfer: [stream] }),
  'v8.getHeapSnapshot': () => v8.getHeapSnapshot(),
  'vm.measureMemory': () => vm.measureMemory(),
  'TZ=Europe/Paris'() {
    process.env.TZ = 'Europe/Paris';
    return new Date().getHours();
  },
};

for (const [name, use] of Object.entries(uses)) {
  const error = await Promise.resolve()
    .then(use)
    .catch((thrown) => thrown);
  console.log(error.message?.includes(name) ? error.code : `${name}: ${error}`);
}
