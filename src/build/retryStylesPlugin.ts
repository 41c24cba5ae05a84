import type { Plugin } from 'vite';

/** Replacements in Vite's preload helper: it forgets a finished request, and removes a failed `<link>`. */
const EDITS = [
  ['seen[href] = void 0', 'delete seen[href]'],
  ['if (e.type === "error") rej(', 'if (e.type === "error") link.remove(), rej('],
] as const;

/**
 * Makes each `import()` request those of its stylesheets that have not loaded. Vite requests a
 * stylesheet once, so after a failure the next import would succeed without its styles.
 */
export function retryStylesPlugin(): Plugin {
  return {
    name: 'retry-styles',
    apply: 'build',
    transform: {
      filter: { id: /vite\/preload-helper/ },
      handler(helper) {
        let code = helper;
        for (const [from, to] of EDITS) {
          if (!code.includes(from)) this.error(`Vite's preload helper no longer has: ${from}`);
          code = code.replaceAll(from, to);
        }
        return { code, map: null };
      },
    },
  };
}
