import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import type { ProblemId } from '../../../protocol/problems.ts';
import { filesBelow } from '../../../tooling/build/filesBelow.ts';

const ENGINE = join(import.meta.dirname, '../../../engine');

/** The files of the components that write Events and conditions. */
const WRITERS =
  /^(?:addons|controllers|kubelet|kubeproxy|scheduler|apiserver\/(?:custom|systemObjects|discovery\/aggregated))[\w/]*\.ts$/;

/**
 * A reason may be passed along before it is written, so these also find words that only look like
 * one: after `Warning` or `False`, as a `reason`, as a key, or with a part that sounds like a fault.
 */
const PATTERNS = [
  /(?:'Warning'|'False'|false),\s*(?:reason: )?['`]([A-Z]+[a-z][\w${}.]*)['`]/g,
  /(\w+): \[\s*'\w+',\s*'False'/g,
  /(?<!'Normal',\s+)\breason(?::| =) (?:[^,;'\n]*\? )?['`]([A-Z][a-z][\w${}.]*)['`]/g,
  /^ +(Missing[A-Z]\w+|DNS[A-Z]\w+):/gm,
  /['`](?=\w*(?:Fail|Err|Not[A-Z]|No[A-Z]|Invalid|Un[a-z]{4}|Mis[a-z]|Exceed|Lost|Conflict|Insufficient|Required|Remain))([A-Z][a-z][\w${}.]*)['`]/g,
];

/** The reasons that each problem explains. A computed part is written as `*`. */
const EXPLAINED: Readonly<Partial<Record<ProblemId, string>>> = {
  'component-fails': 'NetworkNotReady',
  'component-stopped': 'KubeletNotReady',
  'write-refused': `Failed* FailedDelete FailedRescale FailedUpdateScale FailedUpdateStatus
    FailedToCreateEndpoint FailedToUpdateEndpoint FailedToUpdateEndpointSlices ReplicaSetCreateError
    ContentDeletionFailed NamespaceDeletionContentFailure`,
  'gateway-not-accepted': `AddressNotAssigned AddressNotUsable Invalid InvalidParameters NoResources
    InvalidRouteKinds ListenersNotValid PortUnavailable UnsupportedAddress UnsupportedProtocol`,
  'listener-conflict': 'Conflicted ProtocolConflict',
  'route-not-accepted':
    'NoMatchingListenerHostname NoMatchingParent NotAllowedByListeners UnsupportedValue',
  'route-backend-missing': 'BackendNotFound InvalidKind',
  'grant-missing': 'RefNotPermitted',
  'certificate-missing': 'InvalidCertificateRef',
  'load-balancer-no-address': 'SyncLoadBalancerFailed',
  'topology-hints-off': 'TopologyAwareHintsDisabled',
  'pods-refused': 'FailedCreate ReplicaFailure',
  'claim-cannot-bind': 'FailedBinding ProvisioningFailed VolumeMismatch',
  'claim-lost': 'ClaimLost ClaimMisbound Lost',
  'disk-multi-attach': 'FailedAttachVolume',
  'claim-not-growing': 'FileSystemResizeRequired',
  'volume-not-reclaimed': 'VolumeFailedDelete VolumeFailedRecycle',
  'no-node-fits': 'FailedScheduling Unschedulable',
  'config-missing': 'CreateContainerConfigError',
  'volume-cannot-mount': 'FailedMount',
  'image-not-found':
    'ErrImageNeverPull ErrImagePull ImagePullBackOff InspectFailed InvalidImageName',
  'container-cannot-start': 'CreateContainerError Failed FailedCreatePodSandBox RunContainerError',
  'container-crashes': 'BackOff CrashLoopBackOff Error FailedPostStartHook PostStartHookError',
  'pod-failed': `DeadlineExceeded Evicted FailedDaemonPod OutOf* OutOfpods PodFailed SysctlForbidden
    PodOSNotSupported PodOSSelectorNodeLabelDoesNotMatch`,
  'job-failed':
    'BackoffLimitExceeded FailedIndexes FailureTarget MaxFailedIndexesExceeded PodFailurePolicy',
  'cronjob-never-runs': 'InvalidSchedule',
  'readiness-fails': 'ReadinessGatesNotReady Unhealthy',
  'rollout-stuck': 'ProgressDeadlineExceeded',
  'resize-stuck': 'ResizeDeferred ResizeError',
  'name-not-resolved': 'MissingClusterDNS',
  'api-service-unavailable': `DiscoveryFailed MissingEndpoints NamespaceDeletionDiscoveryFailure
    ServiceNotFound ServicePortError`,
  'crd-name-conflict': 'Conflict NotAccepted',
  'hpa-cannot-scale': `AmbiguousSelector FailedComputeMetricsReplicas FailedGet*Metric FailedGetScale
    InvalidSelector ScalingDisabled SelectorRequired`,
  'budget-blocks-drain': 'InsufficientPods',
  'budget-cannot-work':
    'CalculateExpectedPodCountFailed MultiplePodDisruptionBudgets SyncFailed UnmanagedPods',
  'finalizer-holds': `InstanceDeletionInProgress InstanceDeletionPending NamespaceContentRemaining
    NamespaceFinalizersRemaining SomeFinalizersRemain SomeResourcesRemain`,
  'node-pressure': 'EvictionThresholdMet HasInsufficientMemory HasInsufficientPID Kubelet*',
};

/** The reasons without a problem, by why they need none. */
const EXEMPT: Readonly<Record<string, string>> = {
  'It only repeats that something else has failed, or is still starting.': `ContainerCreating
    ContainersNotInitialized ContainersNotReady MinimumReplicasUnavailable Pending PodInitializing`,
  'The user has turned the node off or disconnected it, and the map shows that.':
    'NodeNotReady NodeStatusNeverUpdated NodeStatusUnknown',
  'It happens once, or the component tries again and then reports another reason.': `MissSchedule
    ContainerStatusUnknown FailedPreStopHook MissingJob NotDeleted SchedulerError TerminationByKubelet
    TooManyMissedTimes TooManySucceededPods UnexpectedJob PreemptionByScheduler`,
  'The Pod or the proxy works all the same.': `DNSConfigForming FailedToRetrieveImagePullSecret
    IPVSDeprecation OverlappingHostnames ProbeWarning`,
  'It names a limit of the simulation, and a real cluster would work.':
    'FailedDiscoveryCheck NotModelled',
  'The API server rejects the objects that would cause it.':
    'NamespaceDeletionGroupVersionParsingFailure SelectingAll UnparseableSchedule',
  'It reports that all is well, or what was asked for.': `AutoApproved Completed ContentHasNoFinalizers
    DesiredWithinRange FileSystemResizeSuccessful HasNoDiskPressure InitialNamesAccepted JobResumed
    KubeletReady NoConflicts NoPods NodeNotSchedulable NotScaledToZero PodCompleted
    RestartAllContainersStarted RestartingAllContainers SufficientPods`,
  'It is a setting, an error of one request, or a name inside of the scheduler.': `BadRequest
    DoNotSchedule FailIndex Failure FallbackToLogsOnError IfNotPresent InternalError NoExecute
    NoSchedule NodeUnschedulable NotFound OnFailure PreferNoSchedule ScheduleAttemptFailure
    Unavailable Unconfined Unknown UnschedulableAndUnresolvable UnschedulablePod UnschedulablePodAdd
    UnschedulableTimeout`,
};

function reasonsIn(file: string): readonly string[] {
  const source = readFileSync(join(ENGINE, file), 'utf8').replace(/\/\*\*.*?\*\//gs, '');
  return PATTERNS.flatMap((pattern) => [...source.matchAll(pattern)]).map(([, reason]) =>
    reason!.replace(/\$\{.*?\}/g, '*'),
  );
}

it('has a problem or an exemption for the reason of each Warning Event and false condition', () => {
  const written = filesBelow(ENGINE)
    .filter((file) => WRITERS.test(file))
    .flatMap(reasonsIn);
  const listed = [EXPLAINED, EXEMPT].flatMap(Object.values).join(' ').split(/\s+/);
  expect(listed.sort()).toEqual([...new Set(written)].sort());
});
