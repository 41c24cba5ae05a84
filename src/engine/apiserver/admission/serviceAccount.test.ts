import { describe, expect, it } from 'vitest';
import type { AdmissionCase } from '../../../tooling/testing/admissionOf.ts';
import { admissionOf, named, UNCHANGED } from '../../../tooling/testing/admissionOf.ts';
import { failure } from '../status.ts';
import { lacksDefaultAccount } from './serviceAccount.ts';

const PATH = '/var/run/secrets/kubernetes.io/serviceaccount';
const account = (fields: object) => ({ serviceaccounts: [named('shop/default', fields)] });
const { outcome, status } = admissionOf('ServiceAccount', { stored: account({}) });
const admitted = (spec: object, name = 'default') => ({
  spec: { ...spec, serviceAccountName: name, serviceAccount: name },
});

describe("[AS23] a Pod's ServiceAccount", () => {
  const spec = { automountServiceAccountToken: false };
  const imagePullSecrets = [{ name: 'registry' }];
  const own = { ...spec, imagePullSecrets: [{ name: 'own' }] };
  const as = (serviceAccountName: string) => ({
    object: { spec: { ...spec, serviceAccountName } },
  });

  it.each<AdmissionCase>([
    ['is default', as(''), admitted(spec)],
    [
      'is the named one',
      { ...as('ci'), stored: { serviceaccounts: [named('shop/ci')] } },
      admitted(spec, 'ci'),
    ],
    [
      'must exist',
      as('ci'),
      'error looking up service account shop/ci: serviceaccount "ci" not found',
    ],
    [
      'needs a valid name',
      as('a/%'),
      `error looking up service account shop/a/%: invalid resource name "a/%": [may not contain '/' may not contain '%']`,
    ],
    ['is not checked in an update', { ...as('ci'), old: {} }, UNCHANGED],
    [
      'adds its pull secrets',
      { ...as(''), stored: account({ imagePullSecrets }) },
      admitted({ ...spec, imagePullSecrets }),
    ],
    [
      "keeps the Pod's own",
      { object: { spec: own }, stored: account({ imagePullSecrets }) },
      admitted(own),
    ],
  ])('%s', (_, request, expected) => expect(outcome(request)).toEqual(expected));

  it.each([
    ['default', true],
    ['ci', false],
  ])('%s is worth waiting for: %s', (name, expected) => {
    const body = status({ ...as(name), stored: { serviceaccounts: [] } });
    expect(lacksDefaultAccount({ code: 403, body })).toBe(expected);
    expect(lacksDefaultAccount(failure(403, 'Forbidden', 'exceeded quota'))).toBe(false);
  });
});

describe("[AS23] a Pod's token", () => {
  const name = expect.stringMatching(/^kube-api-access-\w{5}$/);
  const mount = { name, readOnly: true, mountPath: PATH };
  const projected = {
    defaultMode: 420,
    sources: [
      { serviceAccountToken: { expirationSeconds: 3607, path: 'token' } },
      { configMap: { name: 'kube-root-ca.crt', items: [{ key: 'ca.crt', path: 'ca.crt' }] } },
      {
        downwardAPI: {
          items: [
            { path: 'namespace', fieldRef: { apiVersion: 'v1', fieldPath: 'metadata.namespace' } },
          ],
        },
      },
    ],
  };
  const data = { name: 'data', mountPath: '/data' };
  const plain = { name: 'app' };
  const mounted = { name: 'app', volumeMounts: [mount] };
  const own = { name: 'own', volumeMounts: [data, { name: 'data', mountPath: PATH }] };
  const volumes = [{ name, projected }];
  const present = [{ name: 'data' }, { name: 'kube-api-access-x' }];

  it.each<readonly [string, object, object]>([
    ['is mounted', { containers: [plain] }, { containers: [mounted], volumes }],
    [
      'comes after other volumes',
      { containers: [{ volumeMounts: [data] }], volumes: [{ name: 'data' }] },
      { containers: [{ volumeMounts: [data, mount] }], volumes: [{ name: 'data' }, ...volumes] },
    ],
    [
      'leaves a mount at its path',
      { containers: [own, plain] },
      { containers: [own, mounted], volumes },
    ],
    [
      'is mounted in init containers',
      { containers: [own], initContainers: [plain] },
      { initContainers: [mounted], volumes },
    ],
    ['has no volume if no container needs it', { containers: [own] }, {}],
    ['has none if no init container needs it', { containers: [own], initContainers: [own] }, {}],
    [
      'reuses its volume',
      { containers: [plain], volumes: present },
      { containers: [{ ...plain, volumeMounts: [{ ...mount, name: 'kube-api-access-x' }] }] },
    ],
  ])('%s', (_, spec, change) => {
    expect(outcome({ object: { spec } })).toEqual(admitted({ ...spec, ...change }));
  });

  it.each([
    [undefined, false, false],
    [undefined, true, true],
    [true, false, true],
    [false, true, false],
  ])('with automount %s in the Pod and %s in the account: %s', (inPod, inAccount, isMounted) => {
    const spec = { containers: [plain], automountServiceAccountToken: inPod };
    const stored = account({ automountServiceAccountToken: inAccount });
    expect(outcome({ object: { spec }, stored })).toEqual(
      admitted(isMounted ? { ...spec, containers: [mounted], volumes } : spec),
    );
  });
});

describe('[AS23] a mirror Pod', () => {
  const SECRETS = 'a mirror pod may not reference secrets';
  const source = (source: object) => ({
    volumes: [{ emptyDir: {} }, { projected: { sources: [{ downwardAPI: {} }, source] } }],
  });

  it.each([
    [source({ downwardAPI: {} }), UNCHANGED],
    [{ serviceAccountName: 'default' }, 'a mirror pod may not reference service accounts'],
    [
      source({ serviceAccountToken: {} }),
      'a mirror pod may not use ServiceAccountToken volume projections',
    ],
    [source({ secret: { name: 'key' } }), SECRETS],
    [{ volumes: [{ secret: { secretName: 'key' } }] }, SECRETS],
    [{ containers: [{ envFrom: [{ secretRef: { name: 'key' } }] }] }, SECRETS],
    [{ imagePullSecrets: [{ name: 'key' }] }, SECRETS],
  ])('with %j', (spec, expected) => {
    const metadata = { annotations: { 'kubernetes.io/config.mirror': '' } };
    expect(outcome({ object: { metadata, spec } })).toBe(expected);
  });
});
