import { afterAll, beforeAll, beforeEach, expect, it } from 'vitest';
import { bootDriver } from '../library/bootDriver.ts';
import { createShell, withTimeout } from '../library/createShell.ts';
import { EXAMPLES, Mirror } from '../../tooling/testing/Mirror.ts';
import { downloadFlag } from './downloadFlag.ts';
import { readManifests } from './run/readManifests.ts';

const POD = `apiVersion: v1
kind: Pod
metadata: {name: web, annotations: {note: 가}}
spec: {containers: [{name: web, image: nginx:1.27}]}
`;
const ADDRESS = 'https://k8s.io/examples/pods/web.yaml';

const mirror = new Mirror({ [`${EXAMPLES}/pods/web.yaml`]: POD, '/o/r/main/run.sh': 'echo ran' });
let base = '';
beforeAll(async () => void (base = await mirror.start()));
beforeEach(() => void (mirror.requests.length = 0));
afterAll(() => mirror.stop());

function openShell(download = downloadFlag(true, base)) {
  const driver = bootDriver({ nodes: 1, controlPlanes: 1 });
  const shell = createShell(driver, undefined, download);
  return async (line: string): Promise<string> => {
    let output = '';
    const out = (text: string): void => void (output += text);
    const io = { out, err: out, clear: () => undefined };
    const code = await withTimeout(driver, 600e6, io, (signal) => shell.run(line, io, signal));
    return code === 0 ? output : `${output}[exit ${code}]`;
  };
}

it('[KC21] downloads for kubectl, curl and wget, while the clock stands', async () => {
  const run = openShell();
  expect(await run(`timeout 1 kubectl apply -f ${ADDRESS}`)).toBe('pod/web created\n');
  expect(await run(`kubectl get -f ${ADDRESS} -o jsonpath={..annotations.note}`)).toBe('가');
  expect(await run(`curl -sLO ${ADDRESS}; cat web.yaml`)).toBe(POD);
  expect(await run(`wget ${ADDRESS} -O copy; cmp copy web.yaml`)).toContain("'copy' saved");
  expect(await run('curl -s https://github.com/o/r/blob/main/run.sh | bash')).toBe('ran\n');
  expect(mirror.requests).toHaveLength(5);

  const missing = `has no file ${EXAMPLES}/none.yaml (status 404)`;
  expect(await run('kubectl apply -f https://k8s.io/examples/none.yaml')).toContain(missing);
  expect(await run('curl -f https://k8s.io/examples/none.yaml')).toContain(
    `${missing}\ncurl: (22) The requested URL returned error: 404\n[exit 22]`,
  );
});

it('sends nothing for other hosts and methods, credentials, nodes and Pods', async () => {
  const run = openShell();
  const byHand =
    'hint: download the file yourself and save it as a.yaml in the directory where you started this shell\n';
  expect(await run('kubectl apply -f https://docs.invalid/a.yaml')).toContain(`${byHand}[exit 1]`);
  const outside = await run('curl https://docs.invalid/a.yaml');
  expect(outside).toContain(`${byHand}curl: (6)`);
  expect(outside).not.toContain('kubectl run');
  expect(await run('kubectl apply -f https://k8s.io/example/a.yaml')).toMatch(
    /documentation are under https:..k8s.io.examples.\n.exit 1.$/,
  );
  for (const options of ['-d a=b', '-u a:b', '-b a=b', '-X DELETE'])
    expect(await run(`curl ${options} ${ADDRESS}`)).toContain('other than GET without credentials');
  expect(await run(`ssh cp-1 kubectl apply -f ${ADDRESS}`)).toContain(
    'nodes have no internet access',
  );
  expect(await run(`ssh cp-1 curl ${ADDRESS}`)).toContain('Could not resolve host');
  expect(
    await run(`kubectl run b -i --rm --restart=Never --image=busybox -- wget ${ADDRESS}`),
  ).toContain('bad address');
  expect(await run('kubectl apply -f https://github.com/o/r/raw/v1/calico.yaml')).toContain(
    'not modelled: this Pod network',
  );
  const folder = 'https://github.com/nginx/nginx-gateway-fabric/config/crd/gateway-api/standard';
  expect(await run(`kubectl kustomize "${folder}?ref=v2.1.0" | kubectl apply -f -`)).toContain(
    'httproutes.gateway.networking.k8s.io created',
  );
  expect(mirror.requests).toEqual([]);
});

it('names the flag that is missing, and the variable that turns downloads off', async () => {
  const run = openShell(downloadFlag(false, base));
  for (const program of ['kubectl create -f', 'curl -s', 'wget -q'])
    expect(await run(`${program} ${ADDRESS}`)).toMatch(/needs --allow-download\n\[exit \d\]$/);
  await expect(readManifests([ADDRESS], false, downloadFlag(false, base))).rejects.toThrow(
    'needs --allow-download',
  );
  await expect(readManifests([ADDRESS], false, downloadFlag(true, 'off'))).rejects.toThrow(
    'KUBARIUM_DOWNLOAD_BASE=off',
  );
  expect(mirror.requests).toEqual([]);
});

it('reads an address among the files of run', async () => {
  const { files } = await readManifests([ADDRESS], false, downloadFlag(true, base));
  expect(files).toEqual([{ name: ADDRESS, text: POD }]);
});
