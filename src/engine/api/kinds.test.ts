import { filesBelow } from '../../tooling/build/filesBelow.ts';
import { KINDS, kindOfObject } from './kinds.ts';
import { apiVersionOf } from './Kind.ts';
import { DEFAULT_TABLE } from './meta/TablePrinter.ts';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';

type Json = Readonly<Record<string, unknown>>;

const META = { name: 'one', namespace: 'default' };
const TEMPLATE = {
  metadata: { labels: { app: 'web' } },
  spec: { containers: [{ name: 'app', image: 'nginx' }] },
};
const SELECTOR = { matchLabels: { app: 'web' } };
const WORKLOAD = { selector: SELECTOR, template: TEMPLATE };

function made(apiVersion: string, kind: string, rest: Json): { errors: string[]; told: string[] } {
  const k = kindOfObject(apiVersion, kind)!;
  const o = k.prepareForCreate(k.defaults({ apiVersion, kind, metadata: META, ...rest }));
  return {
    errors: k.validate(o).map((e) => `${e.field}: ${e.message}`),
    told: [...(k.warnings?.(o, undefined) ?? [])],
  };
}

function errorsOf(apiVersion: string, kind: string, rest: Json): string[] {
  return made(apiVersion, kind, rest).errors;
}

/** Returns the files that call `kind({ … })`. */
function kindFiles(): readonly string[] {
  const files = filesBelow(import.meta.dirname);
  return files.filter((f) => {
    if (!/^\w+\/\w+\/\w+\.ts$/.test(f)) return false;
    return / = kind<\w+>\(/.test(readFileSync(join(import.meta.dirname, f), 'utf8'));
  });
}

describe('the list of kinds', () => {
  it('has every folder with a kind once, and nothing twice', () => {
    const list = readFileSync(join(import.meta.dirname, 'kinds.ts'), 'utf8');
    const files = kindFiles();
    expect(files.filter((f) => !list.includes(`'./${f}'`))).toEqual([]);
    expect(files).toHaveLength(KINDS.length);
    expect(new Set(KINDS.map((k) => `${apiVersionOf(k)}/${k.resource}`)).size).toBe(KINDS.length);
  });

  it('has whole entries: what lies in the folder of a kind is used by it', () => {
    for (const f of kindFiles()) {
      const folder = readdirSync(join(import.meta.dirname, f, '..'));
      const source = readFileSync(join(import.meta.dirname, f), 'utf8');
      const name = /^ {2}kind: '(\w+)'/m.exec(source)![1]!;
      const k = KINDS.find((x) => x.kind === name)!;
      expect(Object.keys(k.fields.fields), name).toContain('metadata');
      expect(k.table !== DEFAULT_TABLE, `${name}: table`).toBe(folder.includes('table.ts'));
      if (folder.includes('validate.ts')) expect(source, name).toMatch(/^ {2}validate(:|,)/m);
      if (folder.includes('defaults.ts')) expect(source, name).toMatch(/^ {2}defaults(:|,)/m);
    }
  });
});

/** The expected results are those of a real API server for new objects. */
describe('rules of kinds', () => {
  it('take empty text for a value where Go has a pointer', () => {
    const rolling = { type: 'RollingUpdate', rollingUpdate: { maxSurge: '' } };
    expect(errorsOf('apps/v1', 'Deployment', { spec: { ...WORKLOAD, strategy: rolling } })).toEqual(
      [
        expect.stringContaining(
          'spec.strategy.rollingUpdate.maxSurge: Invalid value: "": a valid percent string must be a numeric s',
        ),
      ],
    );
    const template = { spec: { ...TEMPLATE.spec, restartPolicy: 'Never' } };
    expect(errorsOf('batch/v1', 'Job', { spec: { template, completionMode: '' } })[0]).toMatch(
      /^spec.completionMode: Unsupported value: ""/,
    );
    expect(errorsOf('scheduling.k8s.io/v1', 'PriorityClass', { preemptionPolicy: '' })).toEqual([
      'preemptionPolicy: Required value',
    ]);
  });

  it('count claims of one name once in a StatefulSet, and warn of endless revisions', () => {
    const claim = {
      metadata: { name: 'data' },
      spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } },
    };
    const spec = { ...WORKLOAD, volumeClaimTemplates: [claim, claim], revisionHistoryLimit: -1 };
    const { errors, told } = made('apps/v1', 'StatefulSet', { spec });
    expect(errors).toEqual([]);
    expect(told).toEqual([expect.stringMatching(/^spec.revisionHistoryLimit: a negative value/)]);
  });

  it('look at a failure policy even where the template has no container', () => {
    const onExitCodes = { containerName: 'app', operator: 'In', values: [1] };
    const spec = { template: {}, podFailurePolicy: { rules: [{ action: 'Ignore', onExitCodes }] } };
    expect(errorsOf('batch/v1', 'Job', { spec }).join()).toContain('.onExitCodes.containerName');
  });

  it('drop fields behind gates that are off', () => {
    const dataSourceRef = { kind: 'a', name: 'a', namespace: 'b' };
    const resources = { requests: { storage: '1Gi' } };
    const spec = { accessModes: ['ReadWriteOnce'], resources, dataSourceRef };
    expect(errorsOf('v1', 'PersistentVolumeClaim', { spec })).toEqual([]);
    const lifecycle = { stopSignal: 'SIGTERM' };
    const container = { name: 'app', image: 'nginx', lifecycle };
    const pod = kindOfObject('v1', 'Pod')!.defaults({ spec: { containers: [container] } } as never);
    expect(JSON.stringify(pod)).not.toContain('lifecycle');
  });

  it('name the better form of an address', () => {
    const spec = { type: 'LoadBalancer', ports: [{ port: 80 }], loadBalancerIP: '010.1.1.1' };
    const told =
      'spec.loadBalancerIP: non-standard IP address "010.1.1.1" is invalid: use "10.1.1.1"';
    expect(made('v1', 'Service', { spec }).told).toEqual([told]);
    const loadBalancerSourceRanges = ['2001:DB8::/32'];
    const ranged = { ...spec, loadBalancerIP: '', loadBalancerSourceRanges };
    expect(made('v1', 'Service', { spec: ranged }).told).toEqual([
      'spec.loadBalancerSourceRanges[0]: IPv6 CIDR value "2001:DB8::/32" should be in RFC 5952 canonical format ("2001:db8::/32")',
    ]);
    const subsets = [{ addresses: [{ ip: '010.1.1.1' }] }];
    expect(errorsOf('v1', 'Endpoints', { subsets })).toHaveLength(1);
  });

  it('quote selectors of a quota as Go has them, and say that a role selects by a bad label', () => {
    const matchExpressions = [{ scopeName: 'BestEffort', operator: 'Exists' }];
    const spec = { hard: { cpu: '1' }, scopeSelector: { matchExpressions } };
    expect(errorsOf('v1', 'ResourceQuota', { spec })).toEqual([
      expect.stringContaining(
        'spec.scopeSelector.matchExpressions: Invalid value: {"MatchExpressions":[{"ScopeName":"BestEffor',
      ),
    ]);
    const clusterRoleSelectors = [{ matchLabels: { a: 'b c' } }];
    const role = { aggregationRule: { clusterRoleSelectors } };
    expect(errorsOf('rbac.authorization.k8s.io/v1', 'ClusterRole', role)[1]).toBe(
      'aggregationRule.clusterRoleSelectors[0]: Invalid value: null: invalid label selector.',
    );
  });

  it('hold what a node declares to its form and order', () => {
    const status = { declaredFeatures: ['B', 'A', 'a'] };
    expect(errorsOf('v1', 'Node', { status })).toEqual([
      'status.declaredFeatures[1]: Invalid value: "A": list must be sorted alphabetically',
      expect.stringContaining(
        'status.declaredFeatures[2]: Invalid value: "a": invalid feature name "a": must start with an ',
      ),
    ]);
  });

  it('keep a namespace active until it is deleted', () => {
    const k = kindOfObject('v1', 'Namespace')!;
    const old = { metadata: { name: 'a' }, spec: {}, status: { phase: 'Active' } };
    const o = k.prepareForStatusUpdate!(
      { ...old, status: { phase: 'Terminating' } } as never,
      old,
      0,
    );
    expect(k.validateStatusUpdate!(o, old).map((e) => e.message)).toEqual([
      'Invalid value: "Terminating": may only be \'Active\' if `deletionTimestamp` is empty',
    ]);
    expect(k.validateStatusUpdate!(old, old)).toEqual([]);
  });

  it("make a Pod's one address the first of its addresses", () => {
    const k = kindOfObject('v1', 'Pod')!;
    const old = { metadata: {}, spec: {}, status: { qosClass: 'BestEffort' } };
    const after = (status: Json) => k.prepareForStatusUpdate!({ ...old, status } as never, old, 0);
    const [podIP, podIPs] = ['10.1.0.1', [{ ip: '10.1.0.2' }]];
    expect(after({ podIP, podIPs })).toMatchObject({ status: { podIPs: [{ ip: podIP }] } });
    expect(after({ podIPs })).toMatchObject({ status: { podIP: '10.1.0.2' } });
    const changed = after({ qosClass: 'Guaranteed' });
    expect(k.validateStatusUpdate!(changed, old)[0]?.field).toBe('status.qosClass');
  });
});
