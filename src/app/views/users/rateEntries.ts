import type { LoadCommand } from '../../../engine/api/ClusterCommand.ts';
import { RATE_MAX, SPIKE_FACTOR } from '../../../engine/api/loadLimits.ts';
import type { OutsideAddress } from '../../../protocol/journey.ts';
import type { Parties } from '../../../protocol/parties.ts';
import { OUTSIDE_CLIENT } from '../../../protocol/parties.ts';
import type { MenuEntry } from '../../base/kit/LazyMenu.tsx';
import type { Translate } from '../../base/kit/translate.ts';
import { readCluster } from '../../base/stores/clusterStore.ts';
import { ADDED_CLIENT, type Aim, type Sender } from './Sender.ts';
import { aimOfScreen, PER_SECOND, startLoad } from './sendRequests.ts';

const RATES = [5, 20, 50, 200];
const CONNECTIONS = [undefined, 1, 4, 16];
const CHOICES_MAX = 12;

/** The parts of the menu that unfold. */
export type Part = 'address' | 'sender' | 'connections';

/** The last load, and what it could be changed to. */
export interface Choices {
  readonly command: LoadCommand | undefined;
  readonly address: string;
  readonly addresses: readonly OutsideAddress[];
  /** Its Service is the one that the load calls, if it calls one. */
  readonly parties: Parties | undefined;
  readonly open: Part | undefined;
  readonly onOpen: (part: Part | undefined) => void;
}

type Settings = Partial<
  Record<'perSecond' | 'connections', number | undefined> & Record<'keepAlive' | 'spike', boolean>
>;

/** A load ends with its client Pod. */
function canSend({ pod }: LoadCommand): boolean {
  const { pods, large } = readCluster();
  return !pod || large || [...pods.values()].some((p) => `${p.namespace}/${p.name}` === pod);
}

/** Starts the load anew with other settings, or another aim. A spike is never repeated. */
function change(
  old: LoadCommand | undefined,
  settings: Settings,
  aimOf?: (sender: Sender) => Promise<Aim>,
): void {
  void startLoad(async (sender) => {
    const { command, pod } = await (aimOf?.(sender) ??
      (old && canSend(old) ? old : aimOfScreen(sender)));
    const {
      perSecond = PER_SECOND,
      connections,
      keepAlive,
      spike,
    } = { ...old, spike: false, ...settings };
    return {
      command,
      perSecond,
      ...(pod && { pod }),
      ...(connections && { connections }),
      ...(keepAlive && { keepAlive }),
      ...(spike && { spike }),
    };
  });
}

const short = (key: string): string => key.replace(/^default\//, '');

function addressEntries({ command, address, addresses, parties }: Choices): readonly MenuEntry[] {
  const { services = [], service: called } = parties ?? {};
  const client = command?.pod ?? '';
  return [
    ...[...new Set(addresses.map((one) => one.address))].slice(0, CHOICES_MAX).map((one) => ({
      id: `users/address/${one}`,
      label: one,
      checked: client === '' && one === address,
      act: () => change(command, {}, (sender) => sender.usual(one, false)),
    })),
    ...services.slice(0, CHOICES_MAX).map((service) => ({
      id: `users/address/${service}`,
      label: short(service),
      hint: 'Service',
      checked: client !== '' && service === called,
      act: () => change(command, {}, (sender) => sender.fromPod({ service, client })),
    })),
  ];
}

function senderEntries(
  { command, addresses, parties }: Choices,
  t: Translate<'users'>,
): readonly MenuEntry[] {
  const { service = '', clients = [] } = parties ?? {};
  const pods = clients.filter((name) => name !== OUTSIDE_CLIENT);
  const own = addresses.find(({ object }) => object === `Service/${service}`) ?? addresses[0];
  const from = (client: string) => () =>
    change(command, {}, (sender) => sender.fromPod({ service, client }));
  const isMissing = service !== '' && !pods.some((name) => ADDED_CLIENT.test(name));
  return [
    {
      id: 'users/sender/outside',
      label: t('outside'),
      checked: command !== undefined && command.pod === undefined,
      disabled: !own,
      act: () =>
        change(
          command,
          {},
          command && !command.pod ? undefined : (sender) => sender.usual(own!.address, false),
        ),
    },
    ...pods.slice(0, CHOICES_MAX).map((pod) => ({
      id: `users/sender/${pod}`,
      label: short(pod),
      hint: 'Pod',
      checked: pod === command?.pod,
      act: from(pod),
    })),
    ...(isMissing
      ? [{ id: 'users/sender/add', label: t('addClient'), checked: false, act: from('') }]
      : []),
  ];
}

/** Returns the entries of the rate menu. Each choice also starts a load that has stopped. */
export function rateEntries(choices: Choices, t: Translate<'users'>): readonly MenuEntry[] {
  const { command, address, open, onOpen } = choices;
  const { perSecond = PER_SECOND, connections, keepAlive = false, pod } = command ?? {};
  const countText = (count: number | undefined): string => String(count ?? t('connections.enough'));
  const part = (name: Part, hint: string, entries: readonly MenuEntry[]): readonly MenuEntry[] => [
    {
      id: `users/${name}`,
      label: t(name),
      hint,
      apart: name === 'address',
      expanded: open === name,
      act: () => onOpen(open === name ? undefined : name),
    },
    ...(open === name ? entries : []),
  ];
  const isTooMany = SPIKE_FACTOR * perSecond > RATE_MAX;
  return [
    ...RATES.map((n) => ({
      id: `users/rate/${n}`,
      label: t('perSecond', { n }),
      checked: n === command?.perSecond,
      act: () => change(command, { perSecond: n }),
    })),
    {
      id: 'users/spike',
      label: t('spike'),
      ...(isTooMany && { hint: t('spike.limit', { n: RATE_MAX }), disabled: true }),
      apart: true,
      act: () => change(command, { spike: true }),
    },
    ...part('address', address, addressEntries(choices)),
    ...part('sender', pod ? short(pod) : command ? t('outside') : '', senderEntries(choices, t)),
    ...part(
      'connections',
      countText(connections),
      CONNECTIONS.map((count) => ({
        id: `users/connections/${count ?? 'enough'}`,
        label: countText(count),
        checked: count === connections,
        act: () => change(command, { connections: count }),
      })),
    ),
    {
      id: 'users/keep-alive',
      label: 'keep-alive',
      checked: keepAlive,
      act: () => change(command, { keepAlive: !keepAlive }),
    },
  ];
}
