import { describe, expect, it } from 'vitest';
import { base64Encode } from '../../../go/base64.ts';
import { gatewayWith, objectsOf, routeWith } from '../../../../tooling/testing/gatewayObjects.ts';
import { toPem } from '../../../api/certificates/placeholders.ts';
import type {
  BackendReference,
  Gateway,
  Listener,
  Reference,
} from '../../../api/gateway/fields.ts';
import { GATEWAY_GROUP } from '../../../api/gateway/fields.ts';
import type { Condition } from '../../../api/meta/condition.ts';
import { gatewayStatus, routeParents } from '../controller/statuses.ts';
import { attachmentsOf } from './attachments.ts';
import { checkGateway } from './checkGateway.ts';
import { compileRules, unresolvedIn } from './compileRules.ts';

const subject = '/CN=a.test';
const data = {
  'tls.crt': base64Encode(
    toPem('CERTIFICATE', { key: 'k', subject, issuer: subject, until: 4e15 }),
  ),
  'tls.key': base64Encode(toPem('PRIVATE KEY', { key: 'k' })),
};
const at = (kind: string, key: string, more: object) => {
  const [namespace, name] = key.split('/');
  return { kind, metadata: { namespace, name }, ...more };
};
const ports = [{ port: 80, protocol: 'TCP' }];
const grant = (namespace: string, from: string, to: object) =>
  at('ReferenceGrant', `${namespace}/grant`, {
    spec: {
      from: [{ group: GATEWAY_GROUP, kind: from, namespace: 'default' }],
      to: [{ group: '', ...to }],
    },
  });

const OBJECTS = [
  ...['default/good', 'open/good', 'open/other', 'closed/good'].flatMap((key) => [
    at('Secret', key, { data }),
    at('Service', key, { spec: { ports } }),
  ]),
  at('Secret', 'default/text', { data: { 'tls.crt': 'YQ==', 'tls.key': 'YQ==' } }),
  at('Service', 'default/alias', { spec: { type: 'ExternalName' } }),
  grant('open', 'Gateway', { kind: 'Secret', name: 'good' }),
  grant('open', 'HTTPRoute', { kind: 'Service' }),
  grant('closed', 'HTTPRoute', { kind: 'Secret' }),
  { kind: 'Namespace', metadata: { name: 'team', labels: { guest: 'yes' } } },
];

const FACTS = { address: '203.0.113.10', unready: undefined, attachedRoutes: () => 0 };

function statusOf(gateway: Gateway, now = 0) {
  return gatewayStatus(gateway, checkGateway(gateway, objectsOf(...OBJECTS)), FACTS, now)!;
}

/** Returns the conditions that differ from those of a healthy object. */
function unusual(all: readonly Condition[] = []): string {
  return all
    .filter((c) => c.reason !== c.type && c.reason !== 'NoConflicts')
    .map((c) => `${c.type}=${c.status}:${c.reason}`)
    .join(' ');
}

function https(ref: Partial<Reference>): Partial<Listener> {
  const certificateRefs = [{ group: '', kind: 'Secret', name: 'good', ...ref }];
  return { protocol: 'HTTPS', port: 443, tls: { certificateRefs } };
}

const NO_CERTIFICATE = 'Programmed=False:Invalid ResolvedRefs=False:InvalidCertificateRef';
const NO_GRANT = 'Programmed=False:Invalid ResolvedRefs=False:RefNotPermitted';

describe('[AD41] the conditions', () => {
  it.each<[readonly Partial<Listener>[], string]>([
    [[{}], ''],
    [[https({})], ''],
    [[https({ namespace: 'open' })], ''],
    [[https({ namespace: 'open', name: 'other' })], NO_GRANT],
    [[https({ namespace: 'closed' })], NO_GRANT],
    [[https({ name: 'missing' })], NO_CERTIFICATE],
    [[https({ name: 'text' })], NO_CERTIFICATE],
    [[https({ kind: 'ConfigMap' })], NO_CERTIFICATE],
    [[https({ group: 'example.com' })], NO_CERTIFICATE],
    [[{ protocol: 'HTTPS' }], NO_CERTIFICATE],
    [
      [https({}), { ...https({}), hostname: 'a.test' }],
      'OverlappingTLSConfig=True:OverlappingHostnames',
    ],
    [[{ protocol: 'UDP' }], 'Accepted=False:UnsupportedProtocol Programmed=False:Invalid'],
    [[{ port: 19_003 }], 'Accepted=False:PortUnavailable Programmed=False:Invalid'],
    [
      [{ port: 443 }, https({})],
      'Accepted=False:ProtocolConflict Programmed=False:Invalid Conflicted=True:ProtocolConflict',
    ],
    [
      [{ allowedRoutes: { kinds: [{ group: GATEWAY_GROUP, kind: 'TCPRoute' }] } }],
      'ResolvedRefs=False:InvalidRouteKinds',
    ],
  ])('of the first listener of %j', (listeners, expected) => {
    expect(unusual(statusOf(gatewayWith(listeners)).listeners![0]!.conditions)).toBe(expected);
  });

  const parametersRef = { group: 'a.test', kind: 'Settings', name: 'a' };
  it.each<[Gateway, string]>([
    [gatewayWith([{}, { protocol: 'TCP' }]), 'Accepted=True:ListenersNotValid'],
    [
      gatewayWith([{ protocol: 'TCP' }]),
      'Accepted=False:ListenersNotValid Programmed=False:Invalid',
    ],
    [
      gatewayWith([{}], { infrastructure: { parametersRef } }),
      'Accepted=False:InvalidParameters Programmed=False:Invalid',
    ],
    [
      gatewayWith([{}], { addresses: [{ type: 'Hostname' }] }),
      'Accepted=False:UnsupportedAddress Programmed=False:Invalid',
    ],
    [
      gatewayWith([{}], { tls: { frontend: {} } }),
      'Accepted=False:Invalid Programmed=False:Invalid',
    ],
  ])('of Gateway %#', (gateway, expected) => {
    expect(unusual(statusOf(gateway).conditions)).toBe(expected);
  });

  it('carry the generation, and keep their time while their status stays', () => {
    const first = gatewayWith([{}]);
    const next = {
      ...first,
      metadata: { ...first.metadata, generation: 4 },
      status: statusOf(first),
    };
    const { conditions, listeners } = statusOf(next, 9e6);
    for (const c of [...conditions!, ...listeners![0]!.conditions])
      expect(c).toMatchObject({
        observedGeneration: 4,
        lastTransitionTime: '1970-01-01T00:00:00Z',
      });
  });

  it("of a route leave another controller's entry, and lose that of a former parent", () => {
    const { parentRefs: [parentRef] = [] } = routeWith({}).spec;
    const other = { parentRef: parentRef!, controllerName: 'a.test/other', conditions: [] };
    const route = { ...routeWith({}), status: { parents: [other] } };
    const parents = routeParents(
      route,
      attachmentsOf(route, objectsOf(gatewayWith([{}]))),
      undefined,
      0,
    );
    expect(parents).toHaveLength(2);
    expect(routeParents({ ...route, status: { parents } }, [], undefined, 0)).toEqual([other]);
  });
});

describe('[AD42] a route attaches', () => {
  const selector = { matchLabels: { guest: 'yes' } };
  const gateway = gatewayWith([
    { name: 'own', hostname: 'a.test' },
    {
      name: 'guests',
      hostname: '*.b.test',
      allowedRoutes: { namespaces: { from: 'Selector', selector } },
    },
    { name: 'all', port: 81, allowedRoutes: { namespaces: { from: 'All' } } },
  ]);
  it.each([
    [[], 'default', {}, 'own:a.test all:'],
    [['*.test'], 'team', {}, 'guests:*.b.test all:*.test'],
    [['x.y.b.test', 'c.test'], 'team', { port: 80 }, 'guests:x.y.b.test'],
    [['b.test'], 'team', { port: 80 }, 'NoMatchingListenerHostname'],
    [[], 'other', { port: 80 }, 'NotAllowedByListeners'],
    [[], 'default', { sectionName: 'none' }, 'NoMatchingParent'],
    [[], 'default', { sectionName: 'own', port: 81 }, 'NoMatchingParent'],
    [[], 'default', { name: 'missing' }, undefined],
  ])('with the names %j from %s to %j', (hostnames, namespace, parent, expected) => {
    const [a] = attachmentsOf(
      routeWith({ hostnames }, { namespace }, parent),
      objectsOf(gateway, ...OBJECTS),
    );
    const taken = a?.listeners.map((l) => `${l.name}:${l.hostnames.join()}`).join(' ');
    expect(a?.failure?.reason ?? taken).toBe(expected);
  });
});

describe('a rule', () => {
  it.each<[Partial<BackendReference>, string | undefined]>([
    [{}, undefined],
    [{ namespace: 'open', name: 'other' }, undefined],
    [{ namespace: 'closed' }, 'RefNotPermitted'],
    [{ name: 'missing' }, 'BackendNotFound'],
    [{ port: 81 }, 'BackendNotFound'],
    [{ kind: 'Bucket' }, 'InvalidKind'],
    [{ name: 'alias' }, 'InvalidKind'],
  ])('[AD43] with the backend %j', (ref, reason) => {
    const backendRefs = [{ group: '', kind: 'Service', name: 'good', port: 80, ...ref }];
    const rules = compileRules(routeWith({ rules: [{ backendRefs }] }), objectsOf(...OBJECTS));
    expect(unresolvedIn(rules)?.reason).toBe(reason);
  });

  it.each([
    [{}, 60e6],
    [{ request: '0s' }, 0],
    [{ request: '0s', backendRequest: '1m30s' }, 90e6],
    [{ request: '2s', backendRequest: '500ms' }, 0.5e6],
  ])('[AD45] with the timeouts %j', (timeouts, us) => {
    expect(compileRules(routeWith({ rules: [{ timeouts }] }), objectsOf())[0]!.timeoutUs).toBe(us);
  });
});
