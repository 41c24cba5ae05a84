// Builds what is stale, then runs the command line in this process, so that signals reach it.
import './build.mjs';

await import(new URL('../../../dist/node/kubarium.js', import.meta.url).href);
