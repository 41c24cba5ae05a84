/** Returns the files that the variable `COMPOSE_FILE` lists. */
export function listedFiles(valueOf: (name: string) => string | undefined): readonly string[] {
  // Windows separates them with semicolons, and the colon of a drive separates nothing.
  const separator = valueOf('COMPOSE_PATH_SEPARATOR') || /;|(?<!(?:^|;)[A-Z]):/;
  return [...new Set(valueOf('COMPOSE_FILE')?.split(separator))].filter((path) => path !== '');
}
