const HANDSHAKE_RECORD = 0x16;
const RECORD_HEAD = 5;

/** The type and length of the message, its version and its random bytes. */
const HELLO_HEAD = 38;

/** Returns whether the first bytes of a connection are TLS. */
export function isTls(bytes: Buffer): boolean {
  return bytes[0] === HANDSHAKE_RECORD;
}

/** Returns whether the first record of TLS is complete. */
export function hasRecord(bytes: Buffer): boolean {
  return bytes.length >= RECORD_HEAD && bytes.length >= RECORD_HEAD + bytes.readUInt16BE(3);
}

/**
 * Returns the name that a ClientHello asks for. Throws `RangeError` when it is cut off.
 * Models: RFC 8446, 4.1.2; RFC 6066, 3
 */
export function serverNameIn(bytes: Buffer): string | undefined {
  const end = RECORD_HEAD + bytes.readUInt16BE(3);
  let at = RECORD_HEAD + HELLO_HEAD;
  // The session, the ciphers and the compression methods each begin with their length.
  for (const size of [1, 2, 1]) at += size + bytes.readUIntBE(at, size);
  for (at += 2; at < end; at += 4 + bytes.readUInt16BE(at + 2)) {
    if (bytes.readUInt16BE(at) === 0)
      return bytes.toString('latin1', at + 9, at + 9 + bytes.readUInt16BE(at + 7));
  }
  return undefined;
}
