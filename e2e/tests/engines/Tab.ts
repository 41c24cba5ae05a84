/** The size of a window, in CSS pixels. */
export interface WindowSize {
  readonly width: number;
  readonly height: number;
}

/** A browser with one tab, driven from outside. */
export interface Tab {
  readonly version: string;
  /** The errors of the browser and of workers, if the driver reports them. */
  readonly errors?: readonly string[];
  /** Resolves when the page's files were loaded. */
  open(address: string): Promise<void>;
  reload(): Promise<void>;
  /** The value of an expression in the page; promises are awaited. */
  evaluate(expression: string): Promise<unknown>;
  clickAt(x: number, y: number): Promise<void>;
  /** Presses keys together: `Control`, `v`. */
  press(...keys: readonly string[]): Promise<void>;
  /** A PNG of what it shows. */
  picture(): Promise<Buffer>;
  /** Quits the browser and starts it with the same profile. WebKit's driver allows no profile on disk. */
  restart?(): Promise<void>;
  /** Ends the browser and all that it started. */
  close(): Promise<void>;
}

const KEY_CODES: Readonly<Record<string, string>> = {
  Backspace: '\uE003',
  Control: '\uE009',
  Enter: '\uE007',
  Meta: '\uE03D',
  PageDown: '\uE00F',
};

/** Returns the input methods of a tab. Both WebDriver protocols describe actions in the same way. */
export function webDriverInput(
  perform: (sources: readonly object[]) => Promise<unknown>,
): Pick<Tab, 'clickAt' | 'press'> {
  return {
    async clickAt(x, y) {
      const actions = [
        { type: 'pointerMove', x, y, duration: 0 },
        { type: 'pointerDown', button: 0 },
        { type: 'pointerUp', button: 0 },
      ];
      await perform([{ type: 'pointer', id: 'mouse', actions }]);
    },
    async press(...keys) {
      const codes = keys.map((key) => KEY_CODES[key] ?? key);
      const actions = [
        ...codes.map((value) => ({ type: 'keyDown', value })),
        ...codes.toReversed().map((value) => ({ type: 'keyUp', value })),
      ];
      await perform([{ type: 'key', id: 'keyboard', actions }]);
    },
  };
}
