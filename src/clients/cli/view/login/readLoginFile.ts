import { readFileSync } from 'node:fs';

/** Reads a kubeconfig, or a file that it refers to. An error names the file and the reason. */
export function readLoginFile(file: string): Buffer {
  try {
    return readFileSync(file);
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    throw new Error(`${file} cannot be read (${code})`, { cause: error });
  }
}

/** Returns a certificate or key that a kubeconfig gives as base64 or as a file; undefined if it gives neither. */
export function readDataOrFile(data: string, file: string): Buffer | undefined {
  if (data !== '') return Buffer.from(data, 'base64');
  return file === '' ? undefined : readLoginFile(file);
}
