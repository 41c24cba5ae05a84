import { MS } from '../../sim/time.ts';
import type { Image } from './Image.ts';

function system(repository: string, sizeBytes: number, pullMs: number, more: Partial<Image>) {
  const main = repository.slice(repository.lastIndexOf('/') + 1);
  const image: Image = {
    repository,
    sizeBytes,
    pullUs: pullMs * MS,
    base: 'scratch',
    tools: [],
    entrypoint: [`/${main}`],
    cmd: [],
    main,
    sockets: [],
    tags: ['v1..1'],
    ...more,
  };
  return [repository, image] as const;
}

/** The images with which a cluster boots, by repository. */
export const SYSTEM_CATALOGUE: ReadonlyMap<string, Image> = new Map([
  system('registry.k8s.io/pause', 320_448, 300, { tags: ['0..3.10'], user: { uid: 65_535 } }),
  system('registry.k8s.io/coredns/coredns', 22_400_000, 800, {
    sockets: [{ port: 53, protocol: 'tcp' }, { port: 8080 }, { port: 8181 }, { port: 9153 }],
    user: { uid: 65_532 },
  }),
  system('registry.k8s.io/kube-proxy', 26_100_000, 800, {
    base: 'debian',
    entrypoint: ['/usr/local/bin/kube-proxy'],
    sockets: [{ port: 10_249, loopback: true }, { port: 10_256 }],
  }),
  system('docker.io/kubarium/overlay-cni', 12_000_000, 600, { base: 'debian' }),
  system('docker.io/kubarium/ebpf-agent', 14_000_000, 600, { base: 'debian' }),
]);

/** Returns runc's error for a path that has the name of a system image's binary and another folder. */
export function misplacedBinary(
  word: string,
  { repository, entrypoint, main }: Image,
): string | undefined {
  const isMisplaced = word[0] === '/' && word.endsWith(`/${main}`) && word !== entrypoint[0];
  if (!isMisplaced || !SYSTEM_CATALOGUE.has(repository)) return undefined;
  return `exec: "${word}": stat ${word}: no such file or directory`;
}
