import { expect, it } from 'vitest';
import { DownloadError } from '../download/DownloadError.ts';
import { bootDriver } from '../library/bootDriver.ts';
import { createShell } from '../library/createShell.ts';

const HELM = 'https://raw.githubusercontent.com/helm/helm/main';

const shell = createShell(bootDriver({ controlPlanes: 1, nodes: 1 }), undefined, (path) =>
  path.endsWith('get-helm-4')
    ? Promise.resolve(new Uint8Array())
    : Promise.reject(new DownloadError({ reason: 'declined', host: 'example.com' })),
);

it.each([
  [`curl -fsSL -o get_helm.sh ${HELM}/scripts/get-helm-3`, 'helm'],
  [`curl ${HELM}/scripts/get-helm-4 | bash`, 'helm'],
  ['wget https://get.helm.sh/helm-v4.0.0-linux-amd64.tar.gz', 'helm'],
  ['curl -LO https://dl.k8s.io/release/v1.36.0/bin/linux/amd64/kubectl', 'kubectl'],
  ['curl -Lo kind https://kind.sigs.k8s.io/dl/v0.30.0/kind-linux-amd64', 'kind'],
  [
    'curl -LO https://github.com/kubernetes/minikube/releases/latest/download/minikube-linux-amd64',
    'minikube',
  ],
  ['curl -fsSL https://get.docker.com | sh', 'docker'],
  [`curl ${HELM}/README.md`, undefined],
])('says which tool is already installed after %s', async (line, tool) => {
  let output = '';
  const write = (text: string): void => void (output += text);
  await shell.run(
    line,
    { out: write, err: write, clear: () => undefined },
    new AbortController().signal,
  );
  expect(/^hint: (\w+) is already installed/m.exec(output)?.[1], output).toBe(tool);
});
