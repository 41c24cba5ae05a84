// Node and all browsers have these; the engine is compiled without their types.
declare const TextEncoder: new () => { encode(text: string): Uint8Array };
declare const TextDecoder: new () => { decode(bytes: Uint8Array): string };

/** Returns the bytes of a Go string. */
export const bytesOf = (text: string): Uint8Array => new TextEncoder().encode(text);

/** Returns bytes as a text. A slice can cut a character, whose rest becomes U+FFFD. */
export const textOfBytes = (bytes: Uint8Array): string => new TextDecoder().decode(bytes);
