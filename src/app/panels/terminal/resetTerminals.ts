/** Stores a text that an editor has not saved, and returns its name. */
type Keep = (name: string, text: string) => string;

interface Terminals {
  readonly reset: (keep: Keep) => void;
  readonly hold: () => () => void;
}

let terminals: Terminals | undefined;

/** Is called by the terminals once their code has loaded. */
export function resetTerminalsWith(given: Terminals): void {
  terminals = given;
}

/** Resets the terminals for another cluster, without loading their code if they were never used. */
export function resetTerminals(keep: Keep): void {
  terminals?.reset(keep);
}

/** Returns a function that brings back what the terminals show now. */
export function holdTerminals(): () => void {
  return terminals?.hold() ?? (() => undefined);
}
