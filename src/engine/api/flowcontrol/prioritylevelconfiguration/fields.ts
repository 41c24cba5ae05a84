import type { TypeOf } from '../../fields/Field.ts';
import { int32, list, obj, str, struct, time } from '../../fields/Field.ts';
import { kindStruct } from '../../meta/ObjectMeta.ts';

const QUEUING_CONFIGURATION = struct('v1.QueuingConfiguration', {
  queues: int32({ always: true }),
  handSize: int32({ always: true }),
  queueLengthLimit: int32({ always: true }),
});

const LIMIT_RESPONSE = struct('v1.LimitResponse', {
  type: str({ required: true }),
  queuing: obj(() => QUEUING_CONFIGURATION, { pointer: true }),
});

const LIMITED_PRIORITY_LEVEL_CONFIGURATION = struct('v1.LimitedPriorityLevelConfiguration', {
  nominalConcurrencyShares: int32({ pointer: true }),
  limitResponse: obj(() => LIMIT_RESPONSE, { always: true }),
  lendablePercent: int32({ pointer: true }),
  borrowingLimitPercent: int32({ pointer: true }),
});

const EXEMPT_PRIORITY_LEVEL_CONFIGURATION = struct('v1.ExemptPriorityLevelConfiguration', {
  nominalConcurrencyShares: int32({ pointer: true }),
  lendablePercent: int32({ pointer: true }),
});

const PRIORITY_LEVEL_CONFIGURATION_SPEC = struct('v1.PriorityLevelConfigurationSpec', {
  type: str({ required: true }),
  limited: obj(() => LIMITED_PRIORITY_LEVEL_CONFIGURATION, { pointer: true }),
  exempt: obj(() => EXEMPT_PRIORITY_LEVEL_CONFIGURATION, { pointer: true }),
});

const PRIORITY_LEVEL_CONFIGURATION_CONDITION = struct('v1.PriorityLevelConfigurationCondition', {
  type: str(),
  status: str(),
  lastTransitionTime: time(),
  reason: str(),
  message: str(),
});

const PRIORITY_LEVEL_CONFIGURATION_STATUS = struct('v1.PriorityLevelConfigurationStatus', {
  conditions: list(
    obj(() => PRIORITY_LEVEL_CONFIGURATION_CONDITION),
    { mergeKey: 'type' },
  ),
});

/** Models: flowcontrol/v1 PriorityLevelConfiguration */
export const PRIORITY_LEVEL_CONFIGURATION_FIELDS = kindStruct('v1.PriorityLevelConfiguration', {
  spec: obj(() => PRIORITY_LEVEL_CONFIGURATION_SPEC, { always: true }),
  status: obj(() => PRIORITY_LEVEL_CONFIGURATION_STATUS, { always: true }),
});

/** A decoded PriorityLevelConfiguration. */
export type PriorityLevelConfiguration = TypeOf<typeof PRIORITY_LEVEL_CONFIGURATION_FIELDS>;
