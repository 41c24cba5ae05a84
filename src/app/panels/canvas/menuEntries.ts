import { isProxyMode } from '../../../engine/api/ProxyMode.ts';
import { servesServices } from '../../../engine/api/Dataplane.ts';
import type { Translate } from '../../base/kit/translate.ts';
import { parseKey } from '../../../protocol/keys.ts';
import type { MenuEntry } from '../../base/kit/LazyMenu.tsx';
import { fetchClicked } from '../../base/kit/fetchLate.ts';
import { readCluster } from '../../base/stores/clusterStore.ts';
import { can } from '../../base/stores/permissions.ts';
import { confirmDrain, editNode, startAddingNode } from '../../base/stores/nodeEditorStore.ts';
import { powerEntry } from './powerEntry.ts';
import { barePodsOn } from './usePods.ts';
import { offeredModes } from '../../base/stores/proxyModes.ts';
import { showLeg } from '../../base/stores/trafficTab.ts';
import { select } from '../../base/stores/viewStore.ts';
import {
  cutOff,
  deletePod,
  drain,
  heal,
  killContainer,
  removeWorker,
  restart,
  setProxyMode,
  setSchedulable,
  start,
  stop,
} from '../../base/session/actions.ts';

type T = Translate<'canvas'>;

/** Matches the programs that have usual faults, also in the names of their Pods. */
const BREAKABLE =
  /^(?:kubelet|containerd|etcd|coredns|kube-(?:apiserver|scheduler|controller-manager|proxy))/;

function breakEntries(machine: string, name: string, t: T): readonly MenuEntry[] {
  const [component] = BREAKABLE.exec(name) ?? [];
  const node = readCluster().nodes[machine];
  if (!component || !node?.powered || !node.joined || !can('suggestActions')) return [];
  const open = async (): Promise<void> => {
    const code = await fetchClicked(() => import('../breaking/openBreaking.tsx'));
    await code?.openBreaking(machine, component);
  };
  return [{ id: 'fault/break', label: t('menu.break'), danger: true, act: () => void open() }];
}

function podEntries(uid: string, t: T): readonly MenuEntry[] {
  const pod = readCluster().pods.get(uid);
  if (!pod) return [];
  const { namespace, name } = pod;
  return [
    { id: 'pod/show', label: t('menu.show'), act: () => select(uid) },
    {
      id: 'pod/kill',
      label: t('menu.killContainer'),
      hint: t('menu.killHint'),
      apart: true,
      disabled: pod.node === '' || pod.class === 'finished',
      act: () => killContainer(namespace, name),
    },
    {
      id: 'pod/delete',
      label: t('menu.deletePod'),
      hint: 'kubectl delete',
      danger: true,
      act: () => deletePod(namespace, name),
    },
    ...(namespace === 'kube-system' ? breakEntries(pod.node, name, t) : []),
  ];
}

function powerEntries(target: string, up: boolean, t: T): readonly MenuEntry[] {
  const machine = !target.includes('/');
  if (!up) {
    const label = t(machine ? 'menu.powerOn' : 'menu.start');
    return [{ id: 'fault/start', label, apart: true, act: () => start(target) }];
  }
  return [
    {
      id: 'fault/restart',
      label: t('menu.restart'),
      apart: true,
      act: () => restart(target),
    },
    {
      id: 'fault/stop',
      label: t(machine ? 'menu.powerOff' : 'menu.stop'),
      danger: true,
      act: () => stop(target),
    },
  ];
}

/** Modes of one node's kube-proxy: the others keep theirs. */
function proxyEntries(node: string): readonly MenuEntry[] {
  const proxy = readCluster().components[`${node}/kube-proxy`];
  if (!proxy) return [];
  return offeredModes()
    .filter(isProxyMode)
    .map((m, i) => ({
      id: `node/proxy-${m}`,
      label: `kube-proxy: ${m}`,
      apart: i === 0,
      checked: m === proxy.detail,
      act: () => setProxyMode(node, m),
    }));
}

function nodeEntries(name: string, t: T): readonly MenuEntry[] {
  const node = readCluster().nodes[name];
  if (!node) return [];
  const cordon = node.schedulable ? 'menu.cordon' : 'menu.uncordon';
  return [
    {
      id: 'node/show',
      label: t('menu.show'),
      act: () => select(`Node/${name}`),
    },
    { id: 'node/edit', label: t('menu.edit'), disabled: !node.joined, act: () => editNode(name) },
    {
      id: 'node/cordon',
      label: t(cordon),
      hint: node.schedulable ? 'kubectl cordon' : 'kubectl uncordon',
      apart: true,
      act: () => void setSchedulable(name, !node.schedulable),
    },
    {
      id: 'node/drain',
      label: t('menu.drain'),
      hint: 'kubectl drain',
      act: () => (barePodsOn(name).length > 0 ? confirmDrain(name) : void drain(name)),
    },
    ...proxyEntries(name),
    ...powerEntries(name, node.powered, t),
    ...(node.zone ? [powerEntry(`zone=${node.zone}`, t)] : []),
    ...breakEntries(name, 'kubelet', t),
    { id: 'fault/cut', label: t('menu.cutOff'), danger: true, act: () => cutOff(name) },
    { id: 'fault/heal', label: t('menu.heal'), act: () => heal(name) },
    ...(node.controlPlane
      ? []
      : [
          {
            id: 'node/remove',
            label: t('menu.removeWorker'),
            apart: true,
            danger: true,
            act: () => removeWorker(name),
          },
        ]),
    { id: 'node/add', label: t('node.add'), act: () => startAddingNode() },
  ];
}

function componentEntries(id: string, t: T): readonly MenuEntry[] {
  const row = readCluster().components[id];
  if (!row) return [];
  const traffic = {
    id: 'component/traffic',
    label: t('menu.traffic'),
    act: () => showLeg('service'),
  };
  return [
    { id: 'component/show', label: t('menu.show'), act: () => select(id) },
    ...(servesServices(row.binary) ? [traffic, ...proxyEntries(row.machine)] : []),
    ...powerEntries(id, row.state !== 'down', t),
    ...breakEntries(row.machine, row.binary, t),
  ];
}

/** Returns the actions on a Pod, a node or a component, by its key in the selection. */
export function menuEntries(id: string, t: T): readonly MenuEntry[] {
  if (!can('change')) return [];
  if (id.startsWith('Node/')) return nodeEntries(parseKey(id).name, t);
  return id.includes('/') ? componentEntries(id, t) : podEntries(id, t);
}
