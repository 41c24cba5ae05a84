import type { TypeOf } from '../../fields/Field.ts';
import { bool, bytes, int32, list, obj, str, struct, time } from '../../fields/Field.ts';
import { kindStruct } from '../../meta/ObjectMeta.ts';

const SERVICE_REFERENCE = struct('v1.ServiceReference', {
  namespace: str(),
  name: str(),
  port: int32({ pointer: true }),
});

const API_SERVICE_SPEC = struct('v1.APIServiceSpec', {
  service: obj(() => SERVICE_REFERENCE, { pointer: true }),
  group: str(),
  version: str(),
  insecureSkipTLSVerify: bool(),
  caBundle: bytes(),
  groupPriorityMinimum: int32({ required: true }),
  versionPriority: int32({ required: true }),
});

const API_SERVICE_CONDITION = struct('v1.APIServiceCondition', {
  type: str({ required: true }),
  status: str({ required: true }),
  lastTransitionTime: time(),
  reason: str(),
  message: str(),
});

const API_SERVICE_STATUS = struct('v1.APIServiceStatus', {
  conditions: list(
    obj(() => API_SERVICE_CONDITION),
    { mergeKey: 'type' },
  ),
});

/** Models: apiregistration/v1 APIService */
export const API_SERVICE_FIELDS = kindStruct('v1.APIService', {
  spec: obj(() => API_SERVICE_SPEC, { always: true }),
  status: obj(() => API_SERVICE_STATUS, { always: true }),
});

/** A decoded APIService. */
export type APIService = TypeOf<typeof API_SERVICE_FIELDS>;
