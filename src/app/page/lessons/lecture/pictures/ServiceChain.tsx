import { MoveRight } from 'lucide-react';
import { ServiceCard } from '../../../../base/draw/cards.tsx';
import { SlidePod } from './SlidePod.tsx';
import { KindIcon } from '../../../../base/kit/KindIcon.tsx';
import type { ClusterView } from '../../../../base/stores/clusterStore.ts';
import type { Entrance } from '../readEntrance.ts';

const PODS_MAX = 4;

const NEXT = (
  <span className="owns">
    <MoveRight size={28} aria-hidden />
  </span>
);

/** A Service with its address, between its Ingress and its Pods with their own addresses. */
export function ServiceChain({ entrance, cluster }: { entrance: Entrance; cluster: ClusterView }) {
  const { ingress, service, endpoints } = entrance;
  return (
    <ul className="slide-objects alone service flex-column grow">
      <li className="flex-row">
        {ingress && (
          <div className="slide-object">
            <KindIcon kind="Ingress" size={48} />
            <b>Ingress</b>
            <span className="cut prose">{ingress.name}</span>
            <em className="cut">{ingress.host}</em>
          </div>
        )}
        {ingress && NEXT}
        <ServiceCard service={{ name: service.name, detail: service.address }} />
        {NEXT}
        <div className="pods flex-wrap">
          {endpoints.slice(0, PODS_MAX).map(({ uid, address }) => {
            const pod = cluster.pods.get(uid);
            return pod && <SlidePod key={uid} pod={pod} address={address} />;
          })}
          {endpoints.length > PODS_MAX && <b>+{endpoints.length - PODS_MAX}</b>}
        </div>
      </li>
    </ul>
  );
}
