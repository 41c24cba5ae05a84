import type { Tool } from '../../engine/shell/Tool.ts';
import { standardTool } from '../../engine/shell/tools/standardTools.ts';
import type { AsyncPrograms } from './AsyncPrograms.ts';
import { unloaded } from './unloaded.ts';

/** Even a repeated `import()` may take real time, in which the cluster's clock runs. */
function kept<T>(load: () => Promise<T>): () => Promise<T> {
  let code: T | undefined;
  return async () => (code ??= await load().catch(unloaded));
}

/** The programs whose code is downloaded at their first run. */
export const PROGRAM_CODE = {
  docker: kept(async () => (await import('./docker/docker.ts')).docker),
  helm: kept(async () => (await import('./helm/helm.ts')).helm),
  kind: kept(async () => (await import('./kind/kind.ts')).kind),
  kubeadm: kept(async () => (await import('./node/kubeadm/kubeadm.ts')).kubeadm),
  apt: kept(async () => (await import('./node/apt/apt.ts')).apt),
};

/** Returns a `timeout` that starts counting when the programs in its arguments have been downloaded. */
export function timeoutAfterDownload(programs: AsyncPrograms): Tool {
  const timeout = standardTool('timeout')!;
  return (c) => {
    if (c.state === undefined) {
      const words = new Set(c.args.join(' ').replaceAll('podman', 'docker').split(/\W/));
      const named = Object.entries(PROGRAM_CODE).filter(([name]) => words.has(name));
      if (named.length > 0) {
        c.state = 'downloading';
        // A failed download is reported by the program.
        programs.resumeWith(c.pid, () => Promise.allSettled(named.map(([, load]) => load())));
        return {};
      }
    }
    if (c.state === 'downloading') c.state = undefined;
    return timeout(c);
  };
}
