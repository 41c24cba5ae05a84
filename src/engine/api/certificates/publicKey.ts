import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js';
import type { Placeholder } from './placeholders.ts';

/** Returns what represents the DER form of a placeholder's public key. */
export function publicKeyDer({ key }: Placeholder): string {
  return `public key of ${key}`;
}

/** Returns the hash by which `kubeadm join` pins an authority. Models: cmd/kubeadm/app/util/pubkeypin */
export function publicKeyPin(certificate: Placeholder): string {
  return `sha256:${bytesToHex(sha256(utf8ToBytes(publicKeyDer(certificate))))}`;
}
