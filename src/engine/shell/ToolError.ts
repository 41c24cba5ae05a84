/** Ends the tool that throws it: `NAME: message` goes to standard error. */
export class ToolError extends Error {
  readonly code: number;

  constructor(message: string, code = 1) {
    super(message);
    this.code = code;
  }
}

/** Ends a tool at a feature that the real program has and the simulation lacks. */
export class NotModelled extends ToolError {
  readonly feature: string;

  constructor(feature: string) {
    super(`not modelled: ${feature}`, 127);
    this.feature = feature;
  }
}

/** A failed file operation. */
export class FileError extends ToolError {
  /** The C library's text: `No such file or directory`. */
  readonly reason: string;

  constructor(path: string, reason: string) {
    super(`${path}: ${reason}`);
    this.reason = reason;
  }
}
