/** Ends kubeadm with its own form of an error. */
export class KubeadmError extends Error {}

/** Throws a `KubeadmError`. */
export function fail(message: string): never {
  throw new KubeadmError(message);
}

/** Runs work and puts a context before its error, as Go's wrapped errors have it. */
export async function wrapped<T>(context: string, work: () => T | Promise<T>): Promise<T> {
  try {
    return await work();
  } catch (error) {
    throw error instanceof KubeadmError ? new KubeadmError(`${context}: ${error.message}`) : error;
  }
}
