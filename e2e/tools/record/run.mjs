// Bundles the recorders with the code that replays, and runs `record` or `conformance`.
import { spawnSync } from 'node:child_process';
import { build } from 'vite';

const [entry, ...args] = process.argv.slice(2);
await build({ mode: 'record', logLevel: 'error', build: { ssr: true } });
const { status } = spawnSync(process.execPath, [`dist/record/${entry}.js`, ...args], {
  stdio: 'inherit',
});
process.exitCode = status ?? 1;
