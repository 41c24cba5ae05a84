let colours = new Map<string, string>();

/** Returns a colour token's value, cached per theme. */
export function colour(token: string): string {
  let c = colours.get(token);
  if (c === undefined) {
    c = getComputedStyle(document.documentElement).getPropertyValue(`--${token}`).trim();
    colours.set(token, c);
  }
  return c;
}

/** Sets the colours in a worker, which has no page to read them from. */
export function setColours(all: Readonly<Record<string, string>>): void {
  colours = new Map(Object.entries(all));
}

/** Clears the cached colours after a theme change. */
export function forgetColours(): void {
  colours = new Map();
}
