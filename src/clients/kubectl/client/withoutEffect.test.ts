import { describe, expect, it } from 'vitest';
import { readManifest } from '../../../engine/kubectl/manifest/readManifest.ts';
import { withoutEffect } from './withoutEffect.ts';

const object = (kind: string, rest: string, apiVersion = 'v1'): string =>
  `{apiVersion: ${apiVersion}, kind: ${kind}, ${rest}}`;
const pod = (spec: string): string => object('Pod', `spec: {${spec}}`);
const addon = (kind: string, name: string, spec: string): string =>
  object(
    kind,
    `metadata: {namespace: kube-system, name: ${name}}, spec: {template: {spec: {${spec}}}}`,
    'apps/v1',
  );
const parse = (text: string): unknown => readManifest(text)[0]!.value;
const warningsOf = (text: string) => withoutEffect(parse(text), parse(text));

describe('[KC90] what is stored without effect', () => {
  it.each([
    ['aggregation', object('ClusterRole', 'aggregationRule: {}')],
    ['another ServiceAccount', addon('Deployment', 'coredns', 'serviceAccountName: default')],
    [
      'privileges of kube-proxy',
      addon('DaemonSet', 'kube-proxy', 'containers: [{securityContext: {}}]'),
    ],
    ['seccomp', pod('securityContext: {seccompProfile: {localhostProfile: a}}')],
    [
      'renewal',
      pod(
        'volumes: [{name: t, projected: {sources: [{serviceAccountToken: {expirationSeconds: 600}}]}}]',
      ),
    ],
    ['huge pages', pod('containers: [{resources: {limits: {hugepages-2Mi: 2Mi}}}]')],
    ['huge pages', object('Node', 'status: {capacity: {hugepages-2Mi: 4Mi}}')],
    ['time zone', object('CronJob', 'spec: {timeZone: Europe/Berlin}', 'batch/v1')],
    ['the internet', pod('initContainers: [{command: [wget, -O, a, "http://example.org/a"]}]')],
    ['node-problem-detector', pod('containers: [{image: "a/node-problem-detector:v1"}]')],
    ['replication', pod('containers: [{image: a/xtrabackup}]')],
    ['this controller', pod('containers: [{image: a/cluster-proportional-autoscaler}]')],
    ['second scheduler', pod('containers: [{image: mine, command: [/bin/kube-scheduler]}]')],
    ['clones', object('PersistentVolumeClaim', 'spec: {dataSource: {name: a}}')],
    ['provisioner', object('StorageClass', 'provisioner: example.com/disks')],
    ['storage driver', object('StorageClass', 'provisioner: efs.csi.aws.com')],
    ['a disk in 3 seconds', object('StorageClass', 'provisioner: kubernetes.io/aws-ebs')],
    ['second scheduler', pod('containers: [{image: "registry.k8s.io/kube-scheduler:v1.36.3"}]')],
    [
      'selectors',
      object('HorizontalPodAutoscaler', 'spec: {metrics: [{pods: {metric: {selector: {}}}}]}'),
    ],
    ['audit log', object('ValidatingAdmissionPolicyBinding', 'spec: {validationActions: [Audit]}')],
    ['IPv6', object('Service', 'spec: {ipFamilyPolicy: PreferDualStack}')],
    ['SCTP', object('Service', 'spec: {ports: [{protocol: SCTP}]}')],
    ['SCTP', object('NetworkPolicy', 'spec: {egress: [{ports: [{protocol: SCTP}]}]}')],
    ['server or driver', object('PersistentVolume', 'spec: {nfs: {server: a}}')],
    ['CSI drivers', object('CSIDriver', 'spec: {}')],
    ['runtime handlers', object('RuntimeClass', 'handler: runsc')],
    ['aggregated API servers', object('APIService', 'spec: {service: {name: a}}')],
    [
      'mount every Secret',
      object(
        'ServiceAccount',
        'metadata: {annotations: {kubernetes.io/enforce-mountable-secrets: "true"}}',
      ),
    ],
    ...['ingress-nginx-controller', 'tcp-services', 'udp-services'].map(
      (name): [string, string] => [
        'ConfigMap of ingress-nginx',
        object('ConfigMap', `metadata: {namespace: ingress-nginx, name: ${name}}, data: {a: b}`),
      ],
    ),
    [
      'hostPID, containers.lifecycle.stopSignal;',
      addon('Deployment', 'web', 'hostPID: true, containers: [{lifecycle: {stopSignal: SIGINT}}]'),
    ],
    ['configSource;', object('Node', 'spec: {configSource: {configMap: {name: a}}}')],
  ])('is named: %s', (words, text) => {
    expect(warningsOf(text)).toEqual([expect.stringContaining(words)]);
  });

  it.each([
    addon('Deployment', 'coredns', 'serviceAccountName: coredns'),
    addon('Deployment', 'web', 'serviceAccountName: default'),
    pod(
      'hostUsers: true, containers: [{securityContext: {privileged: true, seccompProfile: {type: RuntimeDefault}}}]',
    ),
    object('PersistentVolume', 'spec: {hostPath: {path: /a}}'),
    object('RuntimeClass', 'handler: runc'),
    object('StorageClass', 'provisioner: rancher.io/local-path'),
    object('APIService', 'spec: {service: {name: metrics-server}}'),
    pod('initContainers: [{command: [wget, "http://web.shop.svc/a"]}]'),
    object('Ingress', 'spec: {tls: [{secretName: a}]}', 'networking.k8s.io/v1'),
  ])('does not include %s', (text) => {
    expect(warningsOf(text)).toEqual([]);
  });

  it('is not named again by a change of something else', () => {
    const stored = parse(pod('hostPID: true'));
    expect(withoutEffect({ metadata: { labels: { a: 'b' } } }, stored)).toEqual([]);
  });
});
