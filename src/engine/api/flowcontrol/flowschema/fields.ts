import type { TypeOf } from '../../fields/Field.ts';
import { bool, int32, list, obj, str, struct, time } from '../../fields/Field.ts';
import { kindStruct } from '../../meta/ObjectMeta.ts';

const PRIORITY_LEVEL_CONFIGURATION_REFERENCE = struct('v1.PriorityLevelConfigurationReference', {
  name: str({ required: true }),
});

const FLOW_DISTINGUISHER_METHOD = struct('v1.FlowDistinguisherMethod', {
  type: str({ required: true }),
});

const USER_SUBJECT = struct('v1.UserSubject', {
  name: str({ required: true }),
});

const GROUP_SUBJECT = struct('v1.GroupSubject', {
  name: str({ required: true }),
});

const SERVICE_ACCOUNT_SUBJECT = struct('v1.ServiceAccountSubject', {
  namespace: str({ required: true }),
  name: str({ required: true }),
});

const SUBJECT = struct('v1.Subject', {
  kind: str({ required: true }),
  user: obj(() => USER_SUBJECT, { pointer: true }),
  group: obj(() => GROUP_SUBJECT, { pointer: true }),
  serviceAccount: obj(() => SERVICE_ACCOUNT_SUBJECT, { pointer: true }),
});

const RESOURCE_POLICY_RULE = struct('v1.ResourcePolicyRule', {
  verbs: list(str(), { required: true, set: true }),
  apiGroups: list(str(), { required: true, set: true }),
  resources: list(str(), { required: true, set: true }),
  clusterScope: bool(),
  namespaces: list(str(), { always: true, set: true }),
});

const NON_RESOURCE_POLICY_RULE = struct('v1.NonResourcePolicyRule', {
  verbs: list(str(), { required: true, set: true }),
  nonResourceURLs: list(str(), { required: true, set: true }),
});

const POLICY_RULES_WITH_SUBJECTS = struct('v1.PolicyRulesWithSubjects', {
  subjects: list(
    obj(() => SUBJECT),
    { required: true },
  ),
  resourceRules: list(obj(() => RESOURCE_POLICY_RULE)),
  nonResourceRules: list(obj(() => NON_RESOURCE_POLICY_RULE)),
});

const FLOW_SCHEMA_SPEC = struct('v1.FlowSchemaSpec', {
  priorityLevelConfiguration: obj(() => PRIORITY_LEVEL_CONFIGURATION_REFERENCE, { required: true }),
  matchingPrecedence: int32({ always: true }),
  distinguisherMethod: obj(() => FLOW_DISTINGUISHER_METHOD, { pointer: true }),
  rules: list(obj(() => POLICY_RULES_WITH_SUBJECTS)),
});

const FLOW_SCHEMA_CONDITION = struct('v1.FlowSchemaCondition', {
  type: str(),
  status: str(),
  lastTransitionTime: time(),
  reason: str(),
  message: str(),
});

const FLOW_SCHEMA_STATUS = struct('v1.FlowSchemaStatus', {
  conditions: list(
    obj(() => FLOW_SCHEMA_CONDITION),
    { mergeKey: 'type' },
  ),
});

/** Models: flowcontrol/v1 FlowSchema */
export const FLOW_SCHEMA_FIELDS = kindStruct('v1.FlowSchema', {
  spec: obj(() => FLOW_SCHEMA_SPEC, { always: true }),
  status: obj(() => FLOW_SCHEMA_STATUS, { always: true }),
});

/** A decoded FlowSchema. */
export type FlowSchema = TypeOf<typeof FLOW_SCHEMA_FIELDS>;
