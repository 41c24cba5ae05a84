/** A picture, the commands that lead to it, and what it must show. */
export interface PlaceExample {
  /** The fields that name the picture in a slide and in an experiment. */
  readonly picture: object;
  readonly action: object;
  /** A label that names its subject. */
  readonly subject: RegExp;
  /** The cluster has three control planes instead of an application, and `leader` is this program's. */
  readonly leader?: string;
}

const kubectl = (line: string) => ({ run: `kubectl ${line}`, mayFail: true });

/** The steps before the action of an example without a leader. */
export const SETUP = [
  kubectl('create deployment web --image=nginx:1.27 --replicas=2'),
  kubectl('expose deployment web --port=80 --cluster-ip=10.96.0.80'),
  kubectl('run client --image=busybox:1.36 -- sleep 1d'),
  { wait: '15s' },
];

const [WEB, SERVICE] = ['Deployment/default/web', 'Service/default/web'];
const SCALE = kubectl('scale deploy/web --replicas=3');
const CALLS = kubectl(`exec client -- sh -c 'for i in $(seq 6); do wget -qO- web; done'`);
const PROBE = { name: 'nginx', livenessProbe: { tcpSocket: { port: 81 }, periodSeconds: 2 } };
const PATCH = JSON.stringify({ spec: { template: { spec: { containers: [PROBE] } } } });
const LOSS = { fault: { kind: 'stop', target: '${{ leader }}', how: 'power' } };

const of = (picture: object, action: object, subject: RegExp, leader?: string): PlaceExample => ({
  picture,
  action,
  subject,
  ...(leader && { leader }),
});

/** An example of every picture. */
export const PLACE_EXAMPLES: Readonly<Record<string, PlaceExample>> = {
  application: of({ view: 'application' }, SCALE, /web/),
  pod: of({ view: 'application', inside: 'Pod/default/web' }, SCALE, /nginx/),
  service: of({ view: 'application', show: 'service', subject: SERVICE }, SCALE, /ClusterIP/),
  image: of({ view: 'application', show: 'image', subject: WEB }, SCALE, /docker\.io/),
  matrix: of({ view: 'application', show: 'matrix' }, SCALE, /web/),
  access: of({ view: 'application', show: 'access' }, SCALE, /cluster-admin/),
  time: of({ view: 'application', show: 'time', subject: WEB }, SCALE, /Pod/),
  cluster: of({ view: 'cluster' }, SCALE, /web/),
  objects: of({ view: 'objects' }, SCALE, /ReplicaSet/),
  profiles: of({ view: 'profiles' }, SCALE, /default/),
  terminal: of({ view: 'terminal' }, kubectl('get pods'), /Running/),
  path: of({ view: 'path', select: SERVICE }, CALLS, /10\.96\.0\.80/),
  rules: of({ view: 'rules', select: SERVICE }, CALLS, /10\.96\.0\.|KUBE/),
  race: of({ view: 'race', services: 30_000 }, CALLS, /nftables/),
  load: of({ view: 'load', select: SERVICE }, { load: '10.96.0.80', from: 'client' }, /µs|ms/),
  requests: of({ view: 'requests' }, CALLS, /iptables|ipvs/),
  picks: of({ view: 'picks' }, CALLS, /iptables|ipvs/),
  members: of({ view: 'members', members: [2] }, SCALE, /2/),
  controlplane: of({ view: 'controlplane' }, LOSS, /cp-1/, 'etcd'),
  schedule: of({ scene: 'schedule' }, kubectl('run one --image=nginx:1.27'), /worker-1/),
  rollout: of({ scene: 'rollout' }, kubectl('rollout restart deploy/web'), /Pod/),
  request: of({ scene: 'request' }, CALLS, /10\.96\.0\.80/),
  lookup: of({ scene: 'lookup' }, CALLS, /web/),
  network: of({ scene: 'network' }, CALLS, /worker-1/),
  write: of({ scene: 'write' }, kubectl('create namespace team'), /cp-1/, 'etcd'),
  gates: of({ scene: 'gates' }, kubectl('create namespace team --as=jane'), /jane/),
  reconcile: of({ scene: 'reconcile' }, SCALE, /ReplicaSet/),
  probe: of({ scene: 'probe' }, kubectl(`patch deploy/web -p '${PATCH}'`), /kubelet/),
  election: of({ scene: 'election' }, LOSS, /cp-1/, 'etcd'),
  lease: of({ scene: 'lease' }, LOSS, /Lease/, 'kube-scheduler'),
  even: of({ scene: 'even' }, { wait: '1s' }, /members/, 'etcd'),
};
