import type { TypeOf } from '../fields/Field.ts';
import { any, bool, int64, list, map, obj, quantity, str, struct, time } from '../fields/Field.ts';
import { NODE_SELECTOR } from '../core/pod/fields.ts';
import { OBJECT_META, kindStruct } from '../meta/ObjectMeta.ts';
import { CONDITION } from '../meta/condition.ts';

const CEL_DEVICE_SELECTOR = struct('v1.CELDeviceSelector', {
  expression: str({ required: true }),
});

const DEVICE_SELECTOR = struct('v1.DeviceSelector', {
  cel: obj(() => CEL_DEVICE_SELECTOR, { pointer: true }),
});

const OPAQUE_DEVICE_CONFIGURATION = struct('v1.OpaqueDeviceConfiguration', {
  driver: str({ required: true }),
  parameters: any({ required: true }),
});

const DEVICE_CLASS_CONFIGURATION = struct('v1.DeviceClassConfiguration', {
  opaque: obj(() => OPAQUE_DEVICE_CONFIGURATION, { pointer: true }),
});

const DEVICE_CLASS_SPEC = struct('v1.DeviceClassSpec', {
  selectors: list(obj(() => DEVICE_SELECTOR)),
  config: list(obj(() => DEVICE_CLASS_CONFIGURATION)),
  extendedResourceName: str({ pointer: true }),
});

/** Models: resource/v1 DeviceClass */
export const DEVICE_CLASS_FIELDS = kindStruct('v1.DeviceClass', {
  spec: obj(() => DEVICE_CLASS_SPEC, { required: true }),
});

/** A decoded DeviceClass. */
export type DeviceClass = TypeOf<typeof DEVICE_CLASS_FIELDS>;

const DEVICE_TOLERATION = struct('v1.DeviceToleration', {
  key: str(),
  operator: str(),
  value: str(),
  effect: str(),
  tolerationSeconds: int64({ pointer: true }),
});

const CAPACITY_REQUIREMENTS = struct('v1.CapacityRequirements', {
  requests: map(quantity()),
});

const EXACT_DEVICE_REQUEST = struct('v1.ExactDeviceRequest', {
  deviceClassName: str({ required: true }),
  selectors: list(obj(() => DEVICE_SELECTOR)),
  allocationMode: str(),
  count: int64(),
  adminAccess: bool({ pointer: true }),
  tolerations: list(obj(() => DEVICE_TOLERATION)),
  capacity: obj(() => CAPACITY_REQUIREMENTS, { pointer: true }),
});

const DEVICE_SUB_REQUEST = struct('v1.DeviceSubRequest', {
  name: str({ required: true }),
  deviceClassName: str({ required: true }),
  selectors: list(obj(() => DEVICE_SELECTOR)),
  allocationMode: str(),
  count: int64(),
  tolerations: list(obj(() => DEVICE_TOLERATION)),
  capacity: obj(() => CAPACITY_REQUIREMENTS, { pointer: true }),
});

const DEVICE_REQUEST = struct('v1.DeviceRequest', {
  name: str({ required: true }),
  exactly: obj(() => EXACT_DEVICE_REQUEST, { pointer: true }),
  firstAvailable: list(obj(() => DEVICE_SUB_REQUEST)),
});

const DEVICE_CONSTRAINT = struct('v1.DeviceConstraint', {
  requests: list(str()),
  matchAttribute: str({ pointer: true }),
  distinctAttribute: str({ pointer: true }),
});

const DEVICE_CLAIM_CONFIGURATION = struct('v1.DeviceClaimConfiguration', {
  requests: list(str()),
  opaque: obj(() => OPAQUE_DEVICE_CONFIGURATION, { pointer: true }),
});

const DEVICE_CLAIM = struct('v1.DeviceClaim', {
  requests: list(
    obj(() => DEVICE_REQUEST),
    { always: true },
  ),
  constraints: list(obj(() => DEVICE_CONSTRAINT)),
  config: list(obj(() => DEVICE_CLAIM_CONFIGURATION)),
});

const RESOURCE_CLAIM_SPEC = struct('v1.ResourceClaimSpec', {
  devices: obj(() => DEVICE_CLAIM, { always: true }),
});

/** A decoded ResourceClaimSpec. */
export type ResourceClaimSpec = TypeOf<typeof RESOURCE_CLAIM_SPEC>;

const DEVICE_REQUEST_ALLOCATION_RESULT = struct('v1.DeviceRequestAllocationResult', {
  request: str({ required: true }),
  driver: str({ required: true }),
  pool: str({ required: true }),
  device: str({ required: true }),
  adminAccess: bool({ pointer: true }),
  tolerations: list(obj(() => DEVICE_TOLERATION)),
  bindingConditions: list(str()),
  bindingFailureConditions: list(str()),
  shareID: str({ pointer: true }),
  consumedCapacity: map(quantity()),
});

const DEVICE_ALLOCATION_CONFIGURATION = struct('v1.DeviceAllocationConfiguration', {
  source: str({ required: true }),
  requests: list(str()),
  opaque: obj(() => OPAQUE_DEVICE_CONFIGURATION, { pointer: true }),
});

const DEVICE_ALLOCATION_RESULT = struct('v1.DeviceAllocationResult', {
  results: list(obj(() => DEVICE_REQUEST_ALLOCATION_RESULT)),
  config: list(obj(() => DEVICE_ALLOCATION_CONFIGURATION)),
});

const ALLOCATION_RESULT = struct('v1.AllocationResult', {
  devices: obj(() => DEVICE_ALLOCATION_RESULT, { always: true }),
  nodeSelector: obj(() => NODE_SELECTOR, { pointer: true }),
  allocationTimestamp: time({ pointer: true }),
});

const RESOURCE_CLAIM_CONSUMER_REFERENCE = struct('v1.ResourceClaimConsumerReference', {
  apiGroup: str(),
  resource: str({ required: true }),
  name: str({ required: true }),
  uid: str({ required: true }),
});

const NETWORK_DEVICE_DATA = struct('v1.NetworkDeviceData', {
  interfaceName: str(),
  ips: list(str()),
  hardwareAddress: str(),
});

const ALLOCATED_DEVICE_STATUS = struct('v1.AllocatedDeviceStatus', {
  driver: str({ required: true }),
  pool: str({ required: true }),
  device: str({ required: true }),
  shareID: str({ pointer: true }),
  conditions: list(
    obj(() => CONDITION),
    { always: true, keys: ['type'] },
  ),
  data: any({ pointer: true }),
  networkData: obj(() => NETWORK_DEVICE_DATA, { pointer: true }),
});

const RESOURCE_CLAIM_STATUS = struct('v1.ResourceClaimStatus', {
  allocation: obj(() => ALLOCATION_RESULT, { pointer: true }),
  reservedFor: list(
    obj(() => RESOURCE_CLAIM_CONSUMER_REFERENCE),
    { mergeKey: 'uid' },
  ),
  devices: list(
    obj(() => ALLOCATED_DEVICE_STATUS),
    { keys: ['driver', 'device', 'pool', 'shareID'] },
  ),
});

/** Models: resource/v1 ResourceClaim */
export const RESOURCE_CLAIM_FIELDS = kindStruct('v1.ResourceClaim', {
  spec: obj(() => RESOURCE_CLAIM_SPEC, { required: true }),
  status: obj(() => RESOURCE_CLAIM_STATUS, { always: true }),
});

/** A decoded ResourceClaim. */
export type ResourceClaim = TypeOf<typeof RESOURCE_CLAIM_FIELDS>;

const RESOURCE_CLAIM_TEMPLATE_SPEC = struct('v1.ResourceClaimTemplateSpec', {
  metadata: obj(() => OBJECT_META, { always: true }),
  spec: obj(() => RESOURCE_CLAIM_SPEC, { required: true }),
});

/** Models: resource/v1 ResourceClaimTemplate */
export const RESOURCE_CLAIM_TEMPLATE_FIELDS = kindStruct('v1.ResourceClaimTemplate', {
  spec: obj(() => RESOURCE_CLAIM_TEMPLATE_SPEC, { required: true }),
});

/** A decoded ResourceClaimTemplate. */
export type ResourceClaimTemplate = TypeOf<typeof RESOURCE_CLAIM_TEMPLATE_FIELDS>;

const RESOURCE_POOL = struct('v1.ResourcePool', {
  name: str({ required: true }),
  generation: int64({ required: true }),
  resourceSliceCount: int64({ required: true }),
});

const DEVICE_ATTRIBUTE = struct('v1.DeviceAttribute', {
  int: int64({ pointer: true }),
  bool: bool({ pointer: true }),
  string: str({ pointer: true }),
  version: str({ pointer: true }),
  ints: list(int64()),
  bools: list(bool()),
  strings: list(str()),
  versions: list(str()),
});

const CAPACITY_REQUEST_POLICY_RANGE = struct('v1.CapacityRequestPolicyRange', {
  min: quantity({ pointer: true }),
  max: quantity({ pointer: true }),
  step: quantity({ pointer: true }),
});

const CAPACITY_REQUEST_POLICY = struct('v1.CapacityRequestPolicy', {
  default: quantity({ pointer: true }),
  validValues: list(quantity()),
  validRange: obj(() => CAPACITY_REQUEST_POLICY_RANGE, { pointer: true }),
});

const DEVICE_CAPACITY = struct('v1.DeviceCapacity', {
  value: quantity({ required: true }),
  requestPolicy: obj(() => CAPACITY_REQUEST_POLICY, { pointer: true }),
});

const COUNTER = struct('v1.Counter', {
  value: quantity({ required: true }),
});

const DEVICE_COUNTER_CONSUMPTION = struct('v1.DeviceCounterConsumption', {
  counterSet: str({ required: true }),
  counters: map(obj(() => COUNTER)),
});

const DEVICE_TAINT = struct('v1.DeviceTaint', {
  key: str({ required: true }),
  value: str(),
  effect: str({ required: true }),
  timeAdded: time({ pointer: true }),
});

const NODE_ALLOCATABLE_RESOURCE_MAPPING = struct('v1.NodeAllocatableResourceMapping', {
  capacityKey: str({ pointer: true }),
  allocationMultiplier: quantity({ pointer: true }),
});

const DEVICE = struct('v1.Device', {
  name: str({ required: true }),
  attributes: map(obj(() => DEVICE_ATTRIBUTE)),
  capacity: map(obj(() => DEVICE_CAPACITY)),
  consumesCounters: list(obj(() => DEVICE_COUNTER_CONSUMPTION)),
  nodeName: str({ pointer: true }),
  nodeSelector: obj(() => NODE_SELECTOR, { pointer: true }),
  allNodes: bool({ pointer: true }),
  taints: list(obj(() => DEVICE_TAINT)),
  bindsToNode: bool({ pointer: true }),
  bindingConditions: list(str()),
  bindingFailureConditions: list(str()),
  allowMultipleAllocations: bool({ pointer: true }),
  nodeAllocatableResourceMappings: map(obj(() => NODE_ALLOCATABLE_RESOURCE_MAPPING)),
});

const COUNTER_SET = struct('v1.CounterSet', {
  name: str({ required: true }),
  counters: map(obj(() => COUNTER)),
});

const RESOURCE_SLICE_SPEC = struct('v1.ResourceSliceSpec', {
  driver: str({ required: true }),
  pool: obj(() => RESOURCE_POOL, { required: true }),
  nodeName: str({ pointer: true }),
  nodeSelector: obj(() => NODE_SELECTOR, { pointer: true }),
  allNodes: bool({ pointer: true }),
  devices: list(obj(() => DEVICE)),
  perDeviceNodeSelection: bool({ pointer: true }),
  sharedCounters: list(obj(() => COUNTER_SET)),
});

/** Models: resource/v1 ResourceSlice */
export const RESOURCE_SLICE_FIELDS = kindStruct('v1.ResourceSlice', {
  spec: obj(() => RESOURCE_SLICE_SPEC, { required: true }),
});

/** A decoded ResourceSlice. */
export type ResourceSlice = TypeOf<typeof RESOURCE_SLICE_FIELDS>;
