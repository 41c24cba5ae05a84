import { ELECTED_FLAGS } from '../../client/start/readElected.ts';
import { addressError, COMMON_SHORTHANDS } from '../../startup/ServerStart.ts';
import type { SettingTable } from '../../startup/SettingTable.ts';

const SYNCS = `cron-job daemonset deployment device-taint-eviction endpoint ephemeralvolume gc horizontal-pod-autoscaler job
  namespace rc replicaset resource-quota resourceclaim service service-endpoint serviceaccount-token statefulset
  ttl-after-finished validating-admission-policy-status`;

const SIGNERS = 'kube-apiserver-client kubelet-client kubelet-serving legacy-unknown';

/** The flags of kube-controller-manager 1.36.3. */
export const MANAGER_FLAGS: SettingTable = {
  modelled: `${ELECTED_FLAGS.modelled} allocate-node-cidrs:b cluster-cidr cluster-signing-cert-file cluster-signing-key-file
    controllers:l=* node-monitor-grace-period:d=50s node-startup-grace-period:d=1m root-ca-file secure-port:i=10257
    service-account-private-key-file`,
  others: `${ELECTED_FLAGS.others} ${SYNCS.replace(/\S+/g, 'concurrent-$&-syncs:i')}
    ${SIGNERS.replace(/\S+/g, 'cluster-signing-$&-cert-file cluster-signing-$&-key-file')} allow-untagged-cloud:b
    attach-detach-reconcile-sync-period:d cidr-allocator-type=RangeAllocator cloud-config cloud-provider= cluster-name=*
    cluster-signing-duration:d configure-cloud-routes:b controller-shutdown-timeout:d controller-start-interval:d
    disable-attach-detach-reconcile-sync:b disable-force-detach-on-timeout:b enable-dynamic-provisioning:b=true
    enable-garbage-collector:b=true enable-hostpath-provisioner:b enable-leader-migration:b endpoint-updates-batch-period:d
    endpointslice-updates-batch-period:d external-cloud-volume-plugin flex-volume-plugin-dir
    horizontal-pod-autoscaler-cpu-initialization-period:d=5m horizontal-pod-autoscaler-downscale-stabilization:d=5m
    horizontal-pod-autoscaler-initial-readiness-delay:d=30s horizontal-pod-autoscaler-sync-period:d=15s
    horizontal-pod-autoscaler-tolerance:f=0.1 large-cluster-size-threshold:i=50 leader-migration-config
    legacy-service-account-token-clean-up-period:d max-endpoints-per-slice:i=100 min-resync-period:d
    mirroring-concurrent-service-endpoint-syncs:i mirroring-endpointslice-updates-batch-period:d
    mirroring-max-endpoints-per-subset:i namespace-sync-period:d node-cidr-mask-size:i=24 node-cidr-mask-size-ipv4:i=24
    node-cidr-mask-size-ipv6:i node-eviction-rate:f=0.1 node-monitor-period:d=5s node-sync-period:d
    pv-recycler-increment-timeout-nfs:i pv-recycler-minimum-timeout-hostpath:i pv-recycler-minimum-timeout-nfs:i
    pv-recycler-pod-template-filepath-hostpath pv-recycler-pod-template-filepath-nfs pv-recycler-timeout-increment-hostpath:i
    pvclaimbinder-sync-period:d resource-quota-sync-period:d route-reconciliation-period:d secondary-node-eviction-rate:f=0.01
    service-cluster-ip-range=10.96.0.0/12 terminated-pod-gc-threshold:i=12500 unhealthy-zone-threshold:f=0.55
    use-service-account-credentials:b=true`,
  shorthands: COMMON_SHORTHANDS,
  check: addressError,
};
