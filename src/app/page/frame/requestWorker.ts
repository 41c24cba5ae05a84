// The network would be idle while the page's script runs, so `main.tsx` imports this file first.
import { isPlainUrl } from '../../base/link/address.ts';
import { fillCache, lateFiles } from './lateFiles.ts';

/** The files of the worker that are small enough to arrive before the map's texts are requested. */
const FIRST_FILES = /\/(worker|sharedFirst)-/;

const { parts = [], workers = [] } = (isPlainUrl(window.location) && lateFiles()) || {};
for (const file of [...workers, ...parts]) if (FIRST_FILES.test(file)) void fillCache(file);
