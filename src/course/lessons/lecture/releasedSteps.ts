/** The steps of built-in lectures as they were first released, where they have changed since. */
const RELEASED = new Map(
  Object.entries({
    'core-concepts': `start control-plane workers add-ons three-schedulers power-off lease etcd
    write election four-members even api-server nginx apply whom-it-tells
    schedule start-pod picky pending controllers deployment chain delete-one
    scale kubelet probe break-probe kube-proxy service userspace iptables ipvs
    nftables tries-again retry no-retry race race-large objects basic-objects
    workloads namespaces same-name template kind metadata spec no-command
    back-off fix recap`,
    'chapter-why': `start image run processes container ports by-hand cluster desired-state again
    recap`,
    'chapter-pods': `start manifest api-server created scheduler kubelet running components pod
    restart crash-loop logs registry tags digest typo describe build local-image
    only-local recap`,
    'chapter-controllers': `start number count delete replace delete-owner owners scale no-scheduler
    placed rollout wrong-kind daemon-set kinds job retries cronjob init
    never-ends sidecar recap`,
    'chapter-services': `start pod-ip old-ip service endpoints labels unlabel no-endpoints ports
    new-port container-port debug localhost loopback dns headless namespaces
    same-cluster short-name full-name no-dns recap`,
    'chapter-config': `start variables configmap edit restart files missing secret stored base64
    pull-secret chart release values helm-runs upgrade rollback repository
    kustomize recap`,
    'chapter-ingress': `start cluster-ip port-forward node-port other-node forwarded pending
    load-balancer many rules no-controller controller class hosts by-ip paths
    unavailable same-path https gateway recap`,
  }),
);

/** Returns the steps in the order in which links number them, unless that is the lecture's own. */
export function releasedSteps(lecture: string): readonly string[] | undefined {
  return RELEASED.get(lecture)?.split(/\s+/);
}
