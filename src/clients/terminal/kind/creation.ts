import { API_PORT, ENDPOINT_IP } from '../../../engine/api/kubeconfig/clusterEndpoint.ts';
import { isProxyMode } from '../../../engine/api/ProxyMode.ts';
import { KUBERNETES_VERSION } from '../../../engine/api/release.ts';
import { dirName } from '../../../engine/shell/paths.ts';
import { shellWord } from '../../../engine/shell/text/quoting.ts';
import { ToolError } from '../../../engine/shell/ToolError.ts';
import type { Options } from '../../../engine/shell/tools/options.ts';
import { parseGoYaml } from '../../../engine/go/yaml/parseGoYaml.ts';
import type { Json } from '../../kubectl/print/read.ts';
import { listAt, mapAt, textAt, textsAt, valueAt } from '../../kubectl/print/read.ts';
import { NO_PROXY_MODE_HINT } from '../ebpfHints.ts';
import { KIND_PREFIX, nodesOfKind } from '../kindNodes.ts';
import { SKIP_PROXY } from '../minikubeSettings.ts';
import { PORTS_FILE } from '../nodeContainers.ts';

/** The fields of a Cluster and of its nodes that take effect. */
const FIELDS = `apiVersion kind name nodes role image labels extraMounts extraPortMappings
kubeadmConfigPatches`.split(/\s/);

const COMPONENTS = ['apiServer', 'controllerManager', 'scheduler'];
const KUBELET_FLAGS = 'nodeRegistration.kubeletExtraArgs';

const NOTE =
  'note: kubectl calls the nodes cp-1, worker-1, and so on, and "docker exec" also accepts the names from "kind get nodes". Your Pods run on worker nodes, and mounted files are copied to the nodes\n';

/** Returns the command that prints a line of kind's log. */
export function say(line: string): string {
  return `echo ${shellWord(line.trimEnd())} >&2`;
}

/** Parses kind's configuration, or a patch in it. */
export function parseConfiguration(text: string): Json {
  const file = parseGoYaml(text);
  if ('error' in file) throw new ToolError(`could not decode the configuration: ${file.error}`);
  return mapAt(file, 'value');
}

function patchesOf(...owners: readonly (Json | undefined)[]): readonly Json[] {
  return owners.flatMap((x) => textsAt(x, 'kubeadmConfigPatches')).map(parseConfiguration);
}

/** kubeadm's flags are a map in v1beta3, and a list in v1beta4. */
function flagsAt(patch: Json, path: string): readonly Json[] {
  if (Array.isArray(valueAt(patch, path))) return listAt(patch, path);
  return Object.entries(mapAt(patch, path)).map(([name, value]) => ({ name, value }));
}

function labelling(config: Json, node: Json | undefined, machine: string): readonly string[] {
  const kind = machine === 'cp-1' ? 'InitConfiguration' : 'JoinConfiguration';
  const labels = [
    ...Object.entries(mapAt(node, 'labels')).map((pair) => pair.join('=')),
    ...[...patchesOf(config).filter((patch) => patch['kind'] === kind), ...patchesOf(node)]
      .flatMap((patch) => flagsAt(patch, KUBELET_FLAGS))
      .flatMap((flag) => (flag['name'] === 'node-labels' ? textAt(flag, 'value').split(',') : [])),
  ];
  const words = labels.map(shellWord).join(' ');
  return words ? [`kubectl label --overwrite node ${machine} ${words} > /dev/null`] : [];
}

const isPublished = (mapping: Json): boolean =>
  Number(mapping['hostPort']) > 0 && /^(?:tcp)?$/i.test(textAt(mapping, 'protocol'));

function publishing(node: Json | undefined, machine: string): readonly string[] {
  const words = listAt(node, 'extraPortMappings')
    .filter(isPublished)
    .map((mapping) => `${Number(mapping['hostPort'])}:${Number(mapping['containerPort'])}`);
  return words.length > 0 ? [`ssh ${machine} 'echo ${words.join(' ')} > ${PORTS_FILE}'`] : [];
}

/** Returns the lines that copy the `extraMounts` of a node to a machine. */
function copies(node: Json | undefined, machine: string): readonly string[] {
  return listAt(node, 'extraMounts').map((mount) => {
    const target = textAt(mount, 'containerPath').replace(/\/$/, '');
    const [source, folder] = [
      shellWord(textAt(mount, 'hostPath')),
      shellWord(shellWord(dirName(target))),
    ];
    return `ssh ${machine} mkdir -p ${folder}; scp -r ${source} ${machine}:${shellWord(target)}`;
  });
}

/** Returns the lines that give control-plane machines the flags and volumes of kubeadm's patches. */
function reconfiguration(patches: readonly Json[], machines: readonly string[]): readonly string[] {
  const parts = patches.flatMap((patch) =>
    COMPONENTS.filter((name) => patch[name]).map((name) => {
      const extraArgs = flagsAt(patch, `${name}.extraArgs`);
      return [name, { ...mapAt(patch, name), extraArgs }] as const;
    }),
  );
  if (parts.length === 0) return [];
  const config = JSON.stringify({
    apiVersion: 'kubeadm.k8s.io/v1beta4',
    kind: 'ClusterConfiguration',
    controlPlaneEndpoint: `${ENDPOINT_IP}:${API_PORT}`,
    networking: { podSubnet: '10.244.0.0/16' },
    ...Object.fromEntries(parts),
  });
  const write = `echo ${shellWord(config)} > /root/kubeadm.yaml; kubeadm init phase control-plane all --config /root/kubeadm.yaml`;
  return [
    ...machines.map((machine) => `ssh ${machine} ${shellWord(write)} > /dev/null`),
    'sleep 30',
    'kubectl get --raw /readyz > /dev/null',
  ];
}

function ignoredFields(config: Json, nodes: readonly Json[]): readonly string[] {
  const others = (value: Json, ...known: readonly string[]) =>
    Object.keys(value).filter((field) => !known.includes(field));
  const mappings = nodes.flatMap((node) => listAt(node, 'extraPortMappings'));
  return [
    ...others(config, ...FIELDS, 'networking'),
    ...others(mapAt(config, 'networking'), 'kubeProxyMode').map((field) => `networking.${field}`),
    ...nodes.flatMap((node) => others(node, ...FIELDS)),
    ...(mappings.every(isPublished) ? [] : ['mappings of UDP, SCTP, or random ports']),
    ...patchesOf(config, ...nodes).flatMap((patch) => [
      ...others(patch, 'apiVersion', 'kind', 'nodeRegistration', ...COMPONENTS),
      ...others(mapAt(patch, 'nodeRegistration'), 'kubeletExtraArgs'),
      ...flagsAt(patch, KUBELET_FLAGS)
        .filter((flag) => flag['name'] !== 'node-labels')
        .map((flag) => `kubeletExtraArgs.${textAt(flag, 'name')}`),
    ]),
  ];
}

function versionNotes(images: readonly string[]): readonly string[] {
  return [...new Set(images.map((image) => image.split('@')[0]!))]
    .filter((image) => image !== '' && !image.endsWith(`:${KUBERNETES_VERSION}`))
    .map(
      (image) =>
        `note: the nodes run Kubernetes ${KUBERNETES_VERSION} instead of the image ${image}\n`,
    );
}

/** Models: kind pkg/internal/apis/config/validate.go */
function invalidMode(mode: string): readonly string[] {
  return [
    say(`ERROR: failed to create cluster: invalid kubeProxyMode: ${mode}`),
    ...(mode === 'ebpf' ? [say(NO_PROXY_MODE_HINT)] : []),
    'exit 1',
  ];
}

/** Returns the script that makes a profile like the cluster of a configuration. */
export function creation(name: string, config: Json, o: Options): readonly string[] {
  const nodes = listAt(config, 'nodes');
  const workers = nodes.filter((node) => node['role'] === 'worker');
  const planes = nodes.filter((node) => node['role'] !== 'worker');
  const controlPlanes = planes.length > 1 ? 3 : 1;
  const size = { controlPlanes, workers: Math.max(workers.length, controlPlanes) };
  const machines = nodesOfKind(name, size).map((node) => node.machine);
  const ignored = [...new Set(ignoredFields(config, nodes))].join(', ');
  const mode = textAt(config, 'networking.kubeProxyMode');
  if (mode !== '' && mode !== 'none' && !isProxyMode(mode)) return invalidMode(mode);
  const proxy =
    mode && `--extra-config ${mode === 'none' ? SKIP_PROXY : `kube-proxy.mode=${mode}`}`;
  const log = (line: string) => (o.has('q') ? [] : [say(line)]);
  return [
    // The new context is in the terminal's own file.
    'unset KUBECONFIG',
    ...(ignored ? [say(`kind: not modelled: ${ignored}`)] : []),
    ...log(`Creating cluster "${name}" ...`),
    `minikube start -p ${shellWord(KIND_PREFIX + name)} --nodes ${machines.length} --ha=${controlPlanes > 1} ${proxy} > /dev/null`,
    ...machines.flatMap((machine, i) => {
      const own = i < controlPlanes ? planes[i] : workers[i - controlPlanes];
      // Without workers, kind runs the Pods on its control-plane node.
      const node = own ?? (workers.length === 0 ? planes[0] : undefined);
      return [
        ...copies(node, machine),
        ...labelling(config, node, machine),
        ...publishing(node, machine),
      ];
    }),
    ...reconfiguration(patchesOf(config, ...planes), machines.slice(0, controlPlanes)),
    ...log(`Set kubectl context to "${KIND_PREFIX}${name}"`),
    ...versionNotes(o.has('image') ? o.values('image') : nodes.map((n) => textAt(n, 'image'))).map(
      say,
    ),
    say(NOTE),
  ];
}
