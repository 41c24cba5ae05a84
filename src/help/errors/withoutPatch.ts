const ECHOED_PATCH = /^.*?patch: Invalid value: "[^"\\]*(?:\\.[^"\\]*)*": /s;

/** Shortens the message of a rejected patch, which repeats the whole patch before its reason. */
export const withoutPatch = (message: string): string => message.replace(ECHOED_PATCH, '… ');

/** Returns whether a message says that a patched object could not be decoded. */
export const isRejectedPatch = (message: string): boolean => ECHOED_PATCH.test(message);
