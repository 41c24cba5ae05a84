import { budgetBlocksDrain } from './problems/budgetBlocksDrain.ts';
import { certificateExpired } from './problems/certificateExpired.ts';
import { certificateInvalid } from './problems/certificateInvalid.ts';
import { certificateMissing } from './problems/certificateMissing.ts';
import { certificateWrongName } from './problems/certificateWrongName.ts';
import { claimCannotBind } from './problems/claimCannotBind.ts';
import { claimMissing } from './problems/claimMissing.ts';
import { claimLost } from './problems/claimLost.ts';
import { claimNotGrowing } from './problems/claimNotGrowing.ts';
import { dataLocked } from './problems/dataLocked.ts';
import { dataOutsideClaim } from './problems/dataOutsideClaim.ts';
import { diskFull } from './problems/diskFull.ts';
import { diskMultiAttach } from './problems/diskMultiAttach.ts';
import { diskOnDeadNode } from './problems/diskOnDeadNode.ts';
import { ephemeralClaimFails } from './problems/ephemeralClaimFails.ts';
import { configKeyMissing } from './problems/configKeyMissing.ts';
import { configMissing } from './problems/configMissing.ts';
import { containerCannotStart } from './problems/containerCannotStart.ts';
import { containerCrashes } from './problems/containerCrashes.ts';
import { envOutdated } from './problems/envOutdated.ts';
import { finalizerHolds } from './problems/finalizerHolds.ts';
import { gatewayNoController } from './problems/gatewayNoController.ts';
import { gatewayNotAccepted } from './problems/gatewayNotAccepted.ts';
import { grantMissing } from './problems/grantMissing.ts';
import { hpaNoMetricsServer } from './problems/hpaNoMetricsServer.ts';
import { hpaNoRequest } from './problems/hpaNoRequest.ts';
import { hpaTargetMissing } from './problems/hpaTargetMissing.ts';
import { imageNotFound } from './problems/imageNotFound.ts';
import { ingressNoController } from './problems/ingressNoController.ts';
import { ingressNoRule } from './problems/ingressNoRule.ts';
import { ingressPortMissing } from './problems/ingressPortMissing.ts';
import { ingressServiceMissing } from './problems/ingressServiceMissing.ts';
import { initContainerFails } from './problems/initContainerFails.ts';
import { jobFailed } from './problems/jobFailed.ts';
import { listenerConflict } from './problems/listenerConflict.ts';
import { listensOnLoopback } from './problems/listensOnLoopback.ts';
import { livenessRestarts } from './problems/livenessRestarts.ts';
import { loadBalancerNoAddress } from './problems/loadBalancerNoAddress.ts';
import { nameNotResolved } from './problems/nameNotResolved.ts';
import { nodePressure } from './problems/nodePressure.ts';
import { noNodeFits } from './problems/noNodeFits.ts';
import { oneTagTwoImages } from './problems/oneTagTwoImages.ts';
import { outOfMemory } from './problems/outOfMemory.ts';
import { overloaded } from './problems/overloaded.ts';
import { podAddress } from './problems/podAddress.ts';
import { podFailed } from './problems/podFailed.ts';
import { podsRefused } from './problems/podsRefused.ts';
import { accessDenied } from './problems/accessDenied.ts';
import { policyDropsCall } from './problems/policyDropsCall.ts';
import { policyDropsDns } from './problems/policyDropsDns.ts';
import { quotaExceeded } from './problems/quotaExceeded.ts';
import { readinessFails } from './problems/readinessFails.ts';
import { rolloutStuck } from './problems/rolloutStuck.ts';
import { routeBackendMissing } from './problems/routeBackendMissing.ts';
import { routeGatewayMissing } from './problems/routeGatewayMissing.ts';
import { routeNoBackend } from './problems/routeNoBackend.ts';
import { routeNoParent } from './problems/routeNoParent.ts';
import { routeNotAccepted } from './problems/routeNotAccepted.ts';
import { routeRedirectClosed } from './problems/routeRedirectClosed.ts';
import { routeRedirectLoop } from './problems/routeRedirectLoop.ts';
import { schedulingGated } from './problems/schedulingGated.ts';
import { selectorMatchesNothing } from './problems/selectorMatchesNothing.ts';
import { selectorOtherNamespace } from './problems/selectorOtherNamespace.ts';
import { serviceAccountMissing } from './problems/serviceAccountMissing.ts';
import { serviceNoEndpoints } from './problems/serviceNoEndpoints.ts';
import { servicePortMissing } from './problems/servicePortMissing.ts';
import { startupProbeRestarts } from './problems/startupProbeRestarts.ts';
import { targetPortClosed } from './problems/targetPortClosed.ts';
import { targetPortNameMissing } from './problems/targetPortNameMissing.ts';
import { volumeCannotMount } from './problems/volumeCannotMount.ts';
import { policyDropsProxy } from './problems/policyDropsProxy.ts';
import { endpointRefuses } from './problems/endpointRefuses.ts';
import { serviceProtocolWrong } from './problems/serviceProtocolWrong.ts';
import { requestFails } from './problems/requestFails.ts';
import { ingressRewritesPath } from './problems/ingressRewritesPath.ts';
import { gatewayNoRoute } from './problems/gatewayNoRoute.ts';
import { requestTooLarge } from './problems/requestTooLarge.ts';
import { loginFails } from './problems/loginFails.ts';
import { webhookFails } from './problems/webhookFails.ts';
import { controllerLoops } from './problems/controllerLoops.ts';
import { hpaOverridden } from './problems/hpaOverridden.ts';
import { serviceDropsCall } from './problems/serviceDropsCall.ts';
import { topologyHintsOff } from './problems/topologyHintsOff.ts';
import { volumeNotReclaimed } from './problems/volumeNotReclaimed.ts';
import { cronJobNeverRuns } from './problems/cronJobNeverRuns.ts';
import { resizeStuck } from './problems/resizeStuck.ts';
import { apiServiceUnavailable } from './problems/apiServiceUnavailable.ts';
import { definitionConflict } from './problems/definitionConflict.ts';
import { hpaCannotScale } from './problems/hpaCannotScale.ts';
import { budgetCannotWork } from './problems/budgetCannotWork.ts';
import { cordonIgnored } from './problems/cordonIgnored.ts';

/** Every kind of problem. Those of one object are shown in this order. */
export const RULES = [
  ingressNoController,
  ingressNoRule,
  ingressServiceMissing,
  ingressPortMissing,
  gatewayNoController,
  gatewayNotAccepted,
  listenerConflict,
  routeNoParent,
  routeGatewayMissing,
  routeNotAccepted,
  routeRedirectLoop,
  routeRedirectClosed,
  routeNoBackend,
  routeBackendMissing,
  grantMissing,
  certificateMissing,
  certificateInvalid,
  certificateExpired,
  certificateWrongName,
  loadBalancerNoAddress,
  selectorMatchesNothing,
  selectorOtherNamespace,
  targetPortNameMissing,
  targetPortClosed,
  listensOnLoopback,
  topologyHintsOff,
  serviceAccountMissing,
  quotaExceeded,
  podsRefused,
  claimMissing,
  claimCannotBind,
  ephemeralClaimFails,
  claimLost,
  diskMultiAttach,
  diskOnDeadNode,
  diskFull,
  claimNotGrowing,
  volumeNotReclaimed,
  dataOutsideClaim,
  dataLocked,
  noNodeFits,
  schedulingGated,
  configMissing,
  configKeyMissing,
  volumeCannotMount,
  imageNotFound,
  containerCannotStart,
  outOfMemory,
  livenessRestarts,
  startupProbeRestarts,
  initContainerFails,
  containerCrashes,
  podFailed,
  jobFailed,
  cronJobNeverRuns,
  readinessFails,
  rolloutStuck,
  oneTagTwoImages,
  envOutdated,
  resizeStuck,
  policyDropsDns,
  nameNotResolved,
  podAddress,
  servicePortMissing,
  serviceNoEndpoints,
  serviceDropsCall,
  policyDropsCall,
  accessDenied,
  policyDropsProxy,
  endpointRefuses,
  serviceProtocolWrong,
  requestFails,
  ingressRewritesPath,
  gatewayNoRoute,
  requestTooLarge,
  loginFails,
  webhookFails,
  controllerLoops,
  hpaOverridden,
  apiServiceUnavailable,
  definitionConflict,
  hpaTargetMissing,
  hpaNoMetricsServer,
  hpaNoRequest,
  hpaCannotScale,
  budgetBlocksDrain,
  budgetCannotWork,
  cordonIgnored,
  finalizerHolds,
  overloaded,
  nodePressure,
] as const;
