import { defineConfig } from 'vite';
import { spreadPlugin } from '../../../src/tooling/build/spreadPlugin.ts';

/** Its modules import each other without extensions: bundled, they run in Node. */
export default defineConfig({
  root: import.meta.dirname,
  // As our own build for Node has it.
  plugins: [spreadPlugin()],
  ssr: { noExternal: true },
  build: {
    ssr: 'rival.js',
    outDir: '../../../dist/bench',
    emptyOutDir: true,
    target: 'node20',
    minify: false,
  },
});
