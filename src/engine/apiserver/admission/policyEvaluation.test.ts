import { describe, expect, it } from 'vitest';
import type { AdmissionCase, AdmissionRequest } from '../../../tooling/testing/admissionOf.ts';
import { admissionOf, named, UNCHANGED } from '../../../tooling/testing/admissionOf.ts';

const RULE = { operations: ['*'], apiGroups: ['*'], apiVersions: ['*'], resources: ['*/*'] };
const labelled = (team: string) => named('web', {}, { labels: { team } });
const { outcome, status, warnings } = admissionOf('ValidatingAdmissionPolicy', {
  object: labelled('a'),
  stored: { namespaces: [named('shop', {}, { labels: { team: 'a' } }), named('blog')] },
});

/** Returns a bound policy. Unless `spec` says otherwise, it denies every request. */
function policy(spec: object, binding: object = {}): AdmissionRequest {
  const usual = {
    matchConstraints: { resourceRules: [RULE] },
    validations: [{ expression: 'false', message: 'no' }],
  };
  return {
    stored: {
      validatingadmissionpolicies: [named('rule', { spec: { ...usual, ...spec } })],
      validatingadmissionpolicybindings: [
        named('bound', { spec: { policyName: 'rule', validationActions: ['Deny'], ...binding } }),
      ],
    },
  };
}

const NAMES = "ValidatingAdmissionPolicy 'rule' with binding 'bound'";
const denied = (why: string) => `422 pods "web" is forbidden: ${NAMES} denied request: ${why}`;
const checks = (expression: string, more = {}) => ({ validations: [{ expression, ...more }] });

describe('[AS29] a policy matches', () => {
  const rule = (change: object) => ({
    resourceRules: [
      { ...RULE, operations: [] },
      { ...RULE, ...change },
    ],
  });
  const STATUS = { subresource: 'status' };
  const TEAM = { matchLabels: { team: 'a' } };

  it.each<readonly [object, AdmissionRequest, boolean]>([
    [{}, {}, true],
    [rule({ operations: ['CREATE'], apiGroups: [''], apiVersions: ['v1'] }), {}, true],
    [rule({ operations: ['UPDATE'] }), {}, false],
    [rule({ apiGroups: ['apps'] }), {}, false],
    [rule({ apiGroups: undefined }), {}, false],
    [rule({ apiVersions: ['v2'] }), {}, false],
    [rule({ resources: ['secrets', 'pods'] }), {}, true],
    [rule({ resources: ['secrets'] }), {}, false],
    [rule({ resources: ['pods'] }), STATUS, false],
    [rule({ resources: ['*'] }), {}, true],
    [rule({ resources: ['*'] }), STATUS, false],
    [rule({ resources: ['pods/status'] }), STATUS, true],
    [rule({ resources: ['pods/status'] }), {}, false],
    [rule({ resources: ['*/status'] }), STATUS, true],
    [rule({ resources: ['*/scale'] }), STATUS, false],
    [rule({ resources: ['pods/*'] }), STATUS, true],
    [rule({ resources: ['pods/*'] }), {}, true],
    [rule({ resourceNames: ['web'] }), {}, true],
    [rule({ resourceNames: ['db'] }), {}, false],
    [rule({ scope: '*' }), {}, true],
    [rule({ scope: 'Namespaced' }), {}, true],
    [rule({ scope: 'Cluster' }), {}, false],
    [rule({ scope: 'Cluster' }), { kind: 'Node' }, true],
    [{ excludeResourceRules: rule({}).resourceRules }, {}, false],
    [{ excludeResourceRules: rule({ resourceNames: ['db'] }).resourceRules }, {}, true],
    [{ objectSelector: TEAM }, {}, true],
    [{ objectSelector: TEAM }, { object: labelled('b') }, false],
    [{ objectSelector: TEAM }, { object: labelled('b'), old: labelled('a') }, true],
    [{ namespaceSelector: TEAM }, {}, true],
    [{ namespaceSelector: TEAM }, { namespace: 'blog' }, false],
    [{ namespaceSelector: TEAM }, { kind: 'Node', object: {} }, true],
    [{ namespaceSelector: TEAM }, { kind: 'Namespace' }, true],
    [
      { namespaceSelector: TEAM },
      { kind: 'Namespace', object: labelled('b'), old: labelled('a') },
      false,
    ],
    [
      { namespaceSelector: TEAM },
      { kind: 'Namespace', object: undefined, old: labelled('b') },
      false,
    ],
    [{}, { kind: 'ValidatingAdmissionPolicyBinding' }, false],
  ])('%j with %j: %s', (match, request, isMatched) => {
    const expected = isMatched ? expect.stringContaining('denied request: no') : UNCHANGED;
    expect(outcome({ ...request, ...policy({ matchConstraints: match }) })).toEqual(expected);
    expect(outcome({ ...request, ...policy({}, { matchResources: match }) })).toEqual(expected);
  });
});

describe('[AS29] a policy', () => {
  const when = (...all: readonly string[]) => ({
    matchConditions: all.map((expression) => ({ expression })),
  });
  const FAILS = 'object.none';
  const FAILURE = denied(`expression '${FAILS}' resulted in error: no such key: none`);
  const explains = (messageExpression: string) =>
    policy(checks('false', { message: ' plain ', messageExpression }));

  it.each<AdmissionCase>([
    ['admits what is true', policy(checks('true')), UNCHANGED],
    [
      'gives the first message',
      policy({
        validations: ['true', 'false', '1 > 2'].map((expression) => ({
          expression: ` ${expression} `,
        })),
      }),
      denied('failed expression: false'),
    ],
    ['computes a message', explains("'not ' + object.metadata.name"), denied('not web')],
    ['falls back from a failing message', explains(FAILS), denied('plain')],
    ['falls back from an empty message', explains("' '"), denied('plain')],
    ['denies at an error', policy(checks(FAILS)), FAILURE],
    ['may ignore errors', policy({ ...checks(FAILS), failurePolicy: 'Ignore' }), UNCHANGED],
    ['applies if all conditions hold', policy(when('true', 'true')), denied('no')],
    ['is skipped if one is false, even after an error', policy(when(FAILS, 'false')), UNCHANGED],
    ['denies at an error in a condition', policy(when('true', FAILS)), FAILURE],
    ['needs no validations', policy({ validations: undefined }), UNCHANGED],
    ['needs a binding with its name', policy({}, { policyName: 'other' }), UNCHANGED],
    ['does not deny with Warn', policy({}, { validationActions: ['Warn'] }), UNCHANGED],
    [
      'names a variable that fails',
      policy({ variables: [{ name: 'bad', expression: FAILS }], ...checks('variables.bad') }),
      denied(
        `expression 'variables.bad' resulted in error: composited variable "bad" fails to evaluate: no such key: none`,
      ),
    ],
  ])('%s', (_, request, expected) => expect(outcome(request)).toEqual(expected));

  it.each<AdmissionCase>([
    [
      'warns with Warn',
      policy({}, { validationActions: ['Warn'] }),
      [`Validation failed for ${NAMES}: no`],
    ],
    ['does not warn with Deny', policy({}), []],
  ])('%s', (_, request, expected) => expect(warnings(request)).toEqual(expected));

  it.each([
    [undefined, 422],
    ['Invalid', 422],
    ['Unauthorized', 401],
    ['Forbidden', 403],
    ['RequestEntityTooLarge', 413],
  ])('with the reason %s responds with %i', (reason, code) => {
    expect(status(policy(checks('false', { reason })))).toMatchObject({
      code,
      reason: reason ?? 'Invalid',
    });
  });

  it('names the object in its Status', () => {
    const causes = [{ message: `${NAMES} denied request: no` }];
    expect(status(policy({})).details).toEqual({ name: 'web', kind: 'pods', causes });
    expect(status(policy(checks(FAILS))).reason).toBe('Invalid');
    expect(status({ ...policy({}), kind: 'Job', name: '' })).toMatchObject({
      message: `jobs.batch "Unknown" is forbidden: ${causes[0]!.message}`,
      details: { name: 'Unknown', group: 'batch', kind: 'jobs', causes },
    });
  });
});

describe("[AS29] a policy's expressions see", () => {
  const variables = [
    { name: 'team', expression: 'object.metadata.labels.team' },
    { name: 'twice', expression: 'variables.team + variables.team' },
    { name: 'unused', expression: 'object.none' },
  ];
  const STATUS = { subresource: 'status', old: labelled('b') };
  const rbac = {
    rolebindings: [
      named('shop/jane', {
        subjects: [{ kind: 'User', name: 'jane' }],
        roleRef: { kind: 'Role', name: 'web' },
      }),
    ],
    roles: [
      named('shop/web', {
        rules: [
          { verbs: ['get'], apiGroups: [''], resources: ['pods/status'], resourceNames: ['web'] },
        ],
      }),
    ],
  };

  it.each<readonly [string, AdmissionRequest]>([
    ["variables.twice == 'aa' && variables.team == 'a'", {}],
    ['has(variables.team)', {}],
    ['oldObject == null', {}],
    ["oldObject.metadata.labels.team == 'b'", STATUS],
    ["namespaceObject.metadata.name == 'shop'", {}],
    ["[request.name, request.namespace, request.operation] == ['web', 'shop', 'CREATE']", {}],
    ["request.userInfo.username == 'jane' && !request.dryRun", {}],
    ["request.kind.kind == 'Pod' && request.requestResource.resource == 'pods'", {}],
    ["request.subResource == 'status' && request.requestSubResource == 'status'", STATUS],
    ['!has(request.subResource) && !has(request.requestSubResource)', {}],
    ['!has(request.name) && !has(request.namespace)', { kind: 'Node', name: '' }],
    ["authorizer.requestResource.check('get').allowed()", STATUS],
    ["!authorizer.group('').resource('pods').check('get').allowed()", {}],
    [
      "authorizer.path('/logs').check('get').allowed()",
      { user: { username: 'system:kube-scheduler', groups: [] } },
    ],
  ])('%s', (expression, request) => {
    const check = (source: string) =>
      outcome({
        ...request,
        stored: { ...rbac, ...policy({ variables, ...checks(source) }).stored },
      });
    expect(check(expression)).toBe(UNCHANGED);
    expect(check(`!(${expression})`)).toContain('failed expression');
  });
});
