/** Stores a text that an editor has not saved, and returns its name. */
type Keep = (name: string, text: string) => string;

let reset: ((keep: Keep) => void) | undefined;

/** Is called by the terminals once their code has loaded. */
export function resetTerminalsWith(given: (keep: Keep) => void): void {
  reset = given;
}

/** Resets the terminals for another cluster, without loading their code if they were never used. */
export function resetTerminals(keep: Keep): void {
  reset?.(keep);
}
