/** An order that is refused: the page gets its code and message as `failed`. */
export class Refusal extends Error {
  readonly code: string;
  constructor(code: string, message: string) {
    super(message);
    this.code = code;
  }
}

/** Returns the message and stack of whatever was thrown. */
export function errorText(error: unknown): string {
  return error instanceof Error ? `${error.message}\n${error.stack}` : String(error);
}
