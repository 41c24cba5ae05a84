import { use } from 'react';
import { useTranslation } from 'react-i18next';
import type { Application } from '../../../../protocol/application.ts';
import type { PodInside } from '../../../../protocol/podInside.ts';
import { Button } from '../../../base/kit/Button.tsx';
import { keyOfRow } from '../../../base/stores/keyOfRow.ts';
import { ServiceDisc } from '../../../base/draw/cards.tsx';
import { Controls } from '../../../base/draw/Controls.tsx';
import { PodControls } from './PodControls.ts';

/** A Service that selects the Pod. */
export interface Plug {
  readonly key: string;
  readonly name: string;
  readonly ready: boolean;
  readonly ports: readonly number[];
}

export function plugsOf(facts: Application | undefined, pod: PodInside): readonly Plug[] {
  const services = facts?.namespaces.find((n) => n.name === pod.namespace)?.services ?? [];
  return services.flatMap(({ key, name, endpoints }) => {
    const endpoint = endpoints.find((e) => e.pod === keyOfRow('Pod', pod));
    return endpoint ? [{ key, name, ready: endpoint.ready, ports: endpoint.ports }] : [];
  });
}

/** The Services that send to the Pod, each with a wire to its edge. */
export function Plugs({ pod, plugs }: { pod: PodInside; plugs: readonly Plug[] }) {
  const { t } = useTranslation('pod');
  const controls = use(PodControls);
  const open = pod.containers.flatMap((c) => c.sockets.filter((s) => !s.loopback));
  const last = pod.containers.at(-1)?.sockets.filter((s) => !s.loopback)[0]?.port;
  if (plugs.length === 0) return null;
  return (
    <ul className="inside-plugs flex-column" aria-label={t('services')}>
      {plugs.map(({ key, name, ready, ports }, i) => {
        const closed =
          ports.length > 0 &&
          !ports.some((p) => open.some((s) => s.port === p)) &&
          !pod.containers.some((c) => c.anyPort);
        const state = !ready ? 'unready' : closed ? 'closed' : 'in';
        const direct = i === 0 && state === 'in' && ports.length === 1 && ports[0] === last;
        const face = (
          <>
            <ServiceDisc />
            <b translate="no">{name}</b>
            <span className="dim">Service</span>
          </>
        );
        return (
          <li key={key} className={direct ? 'in direct' : state}>
            <span className="inside-wire">
              <span className="mono">{ports.join(', ')}</span>
            </span>
            <Controls instead={<span className="inside-plug flex-column">{face}</span>}>
              <Button
                className="inside-plug flex-column"
                look="plain"
                label={t(`plug.${state}`, { name, ports: ports.join(', ') })}
                data-id={key}
                onClick={() => controls?.select(key)}
              >
                {face}
              </Button>
            </Controls>
          </li>
        );
      })}
    </ul>
  );
}
