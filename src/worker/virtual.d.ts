declare module 'virtual:load-deferred' {
  /** Loads the worker's second file; see `tools/build/deferPlugin.ts`. */
  export default function loadDeferred(): Promise<void>;
}
