/** Returns whether kubectl reads a file of this name when `-f` names its directory. */
export function isReadInDirectory(name: string): boolean {
  return /\.(?:json|ya?ml)$/.test(name);
}
