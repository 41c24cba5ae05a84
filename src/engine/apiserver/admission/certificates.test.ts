import { describe, expect, it } from 'vitest';
import type { AdmissionCase } from '../../../tooling/testing/admissionOf.ts';
import { admissionOf, named, UNCHANGED } from '../../../tooling/testing/admissionOf.ts';
import { base64Encode } from '../../go/base64.ts';
import { NOT_SIGNED, toPem } from '../../api/certificates/placeholders.ts';

const CLIENT = 'kubernetes.io/kube-apiserver-client';
const { outcome, warnings } = admissionOf('Certificates', { kind: 'CertificateSigningRequest' });
const specOf = (signerName: string, subject = '/CN=jane') => ({
  signerName,
  request: base64Encode(toPem('CERTIFICATE REQUEST', { key: 'key', subject })),
});

describe('[AS23] a new CertificateSigningRequest', () => {
  const MASTER = '/CN=jane/O=dev/O=system:masters';
  const admitted = (spec: object) => ({ spec: { ...spec, username: 'jane', groups: [] } });

  it.each<AdmissionCase>([
    [
      'names its requester, whatever it claims',
      {
        object: {
          spec: { ...specOf(CLIENT), username: 'admin', uid: '1', extra: { role: ['admin'] } },
        },
      },
      admitted(specOf(CLIENT)),
    ],
    [
      'may not ask for system:masters',
      { object: { spec: specOf(CLIENT, MASTER) } },
      `use of ${CLIENT} signer with system:masters group is not allowed`,
    ],
    [
      'may ask another signer for it',
      { object: { spec: specOf('example.com/ca', MASTER) } },
      admitted(specOf('example.com/ca', MASTER)),
    ],
    [
      'may ask for it without the plugin',
      {
        object: { spec: specOf(CLIENT, MASTER) },
        settings: { disabledPlugins: ['CertificateSubjectRestriction'] },
      },
      admitted(specOf(CLIENT, MASTER)),
    ],
  ])('%s', (_, request, expected) => expect(outcome(request)).toEqual(expected));
});

describe.each([
  ['approval', 'approve', 'sign', 'CertificateApproval'],
  ['status', 'sign', 'approve', 'CertificateSigning'],
])('[AS23] a write to the %s of a request', (subresource, verb, otherVerb, plugin) => {
  const write = { subresource, object: {}, old: { spec: specOf('example.com/ca') } };
  const allowed = (verb: string, signer: string) => ({
    ...write,
    stored: {
      clusterrolebindings: [
        named('jane', {
          subjects: [{ kind: 'User', name: 'jane' }],
          roleRef: { kind: 'ClusterRole', name: 'signer' },
        }),
      ],
      clusterroles: [
        named('signer', {
          rules: [
            {
              verbs: [verb],
              apiGroups: ['certificates.k8s.io'],
              resources: ['signers'],
              resourceNames: [signer],
            },
          ],
        }),
      ],
    },
  });
  const refused = `user not permitted to ${verb} requests with signerName "example.com/ca"`;

  it.each<AdmissionCase>([
    ['passes with the signer', allowed(verb, 'example.com/ca'), UNCHANGED],
    ['passes with its domain', allowed(verb, 'example.com/*'), UNCHANGED],
    ['fails with another signer', allowed(verb, 'example.com/other'), refused],
    ['fails with the other verb', allowed(otherVerb, 'example.com/ca'), refused],
    [
      'passes for the control plane',
      { ...write, user: { username: 'system:kube-controller-manager', groups: [] } },
      UNCHANGED,
    ],
    ['passes without the plugin', { ...write, settings: { disabledPlugins: [plugin] } }, UNCHANGED],
    ['is the only update that is checked', { ...write, subresource: '' }, UNCHANGED],
  ])('%s', (_, request, expected) => expect(outcome(request)).toEqual(expected));
});

describe('the warning that the browser signs nothing', () => {
  const decided = (type: string, spec: object = specOf(CLIENT)) => ({
    subresource: 'approval',
    old: {},
    object: { spec, status: { conditions: [{ type, status: 'True' }] } },
  });
  const kubelet = {
    ...specOf(`${CLIENT}-kubelet`, '/O=system:nodes/CN=system:node:a'),
    usages: ['client auth', 'digital signature'],
  };

  it.each<AdmissionCase>([
    ['comes with an approval', decided('Approved'), [NOT_SIGNED]],
    ['not with a denial', decided('Denied'), []],
    ['not with a later write', { ...decided('Approved'), subresource: 'status' }, []],
    ['not for a kubelet', decided('Approved', kubelet), []],
    ['not from kubarium serve', { ...decided('Approved'), host: {} }, []],
  ])('%s', (_, request, expected) => expect(warnings(request)).toEqual(expected));
});
