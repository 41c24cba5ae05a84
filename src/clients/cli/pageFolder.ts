import { dirname, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';

/** The built page. Every chunk of the build for Node is directly in `dist/node`. */
export const PAGE_FOLDER = resolve(dirname(fileURLToPath(import.meta.url)), '../page');
