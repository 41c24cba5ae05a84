import type {
  ChangedObject,
  CiliumInput,
} from '../../../../src/tooling/testing/golden/ciliumCase.ts';
import { objectsOf } from '../../../../src/tooling/testing/golden/ciliumCase.ts';

/** The address of the recorder's own Service and of its backend, which no case may use. */
export const MARKER_IP = '198.18.0.1';

/** The name that the test program gives to its node. */
const NODE_NAME = 'testnode';

/** Returns the recorder's Service and its slice, both with this port. */
function markers(port: number): readonly ChangedObject[] {
  const labels = { 'kubernetes.io/service-name': 'marker' };
  const common = { metadata: { namespace: 'recorder', name: 'marker', labels } };
  const ports = [{ port, protocol: 'TCP' }];
  return [
    { apiVersion: 'v1', kind: 'Service', ...common, spec: { clusterIP: MARKER_IP, ports } },
    {
      apiVersion: 'discovery.k8s.io/v1',
      kind: 'EndpointSlice',
      ...common,
      addressType: 'IPv4',
      endpoints: [{ addresses: [MARKER_IP] }],
      ports,
    },
  ].map((object) => ({ key: object.kind, isDeleted: false, object }) as ChangedObject);
}

function setLabels(labels: Readonly<Record<string, string>> = {}): string {
  const pairs = Object.entries(labels).map(([key, value]) => `${key}=${value}`);
  return ['test/set-node-labels', ...pairs].join(' ');
}

/** Returns a script for Cilium's test program, which dumps the maps after step N into `FOLDER/N`. */
export function scriptOf(input: CiliumInput, flags: readonly string[], folder: string): string {
  const { nodeName, nodeIPs, nodeLabels } = input.config;
  const files: string[] = [];
  const file = (content: unknown): string => {
    const text = JSON.stringify(content, (key, value: unknown) =>
      key === 'nodeName' && value === nodeName ? NODE_NAME : value,
    );
    files.push(`-- ${files.length}.yaml --\n${text}`);
    return `${files.length - 1}.yaml`;
  };
  const present = new Set<string>();
  const command = ({ key, isDeleted, object }: ChangedObject): string => {
    if (object.kind === 'Node') return setLabels(object.metadata?.labels);
    if (isDeleted) return present.delete(key) ? `k8s/delete ${file(object)}` : '';
    const verb = present.has(key) ? 'update' : 'add';
    present.add(key);
    return `k8s/${verb} ${file(object)}`;
  };
  // Changes are handled in order, so all are in the maps once the markers are. A comment begins
  // the section that `*` repeats.
  let port = 0;
  const dump = (step: number): readonly string[] => [
    ...markers(++port).map(command),
    '# wait',
    `lb/maps-dump ${folder}/${step}`,
    `* grep -q '^BE: .* ADDR=${MARKER_IP}:${port}/' ${folder}/${step}`,
    `* grep -q 'ADDR=${MARKER_IP}:${port}/TCP SLOT=1' ${folder}/${step}`,
    '# go on',
  ];
  const address = { addr: nodeIPs.IPv4, nodeport: true, primary: true, devicename: 'eth0' };
  const commands = [
    `#! ${['--lb-test-fault-probability=0', ...flags].join(' ')}`,
    setLabels(nodeLabels),
    nodeIPs.IPv4 ? `db/insert node-addresses ${file(address)}` : '',
    'hive start',
    'test/init-wait',
    // The second dump has what the changes set off, such as the retry of a refused Service.
    ...input.steps.flatMap((step, i) => [...objectsOf(step).map(command), ...dump(i), ...dump(i)]),
  ];
  return `${[...commands, ...files].join('\n')}\n`;
}
