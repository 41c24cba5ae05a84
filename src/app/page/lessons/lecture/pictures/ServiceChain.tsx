import { MoveRight } from 'lucide-react';
import { KindIcon } from '../../../../base/kit/KindIcon.tsx';
import type { ClusterView } from '../../../../base/stores/clusterStore.ts';
import type { Entrance } from '../readEntrance.ts';
import { PodCard } from './PodCard.tsx';

const PODS_MAX = 4;

function Stop({ kind, name, address }: Record<'kind' | 'name' | 'address', string>) {
  return (
    <>
      <div className="slide-object">
        <KindIcon kind={kind} size={48} />
        <b>{kind}</b>
        <span className="cut">{name}</span>
        <em className="cut">{address}</em>
      </div>
      <span className="owns">
        <MoveRight size={28} aria-hidden />
      </span>
    </>
  );
}

/** A Service with its address, between its Ingress and its Pods with their own addresses. */
export function ServiceChain({ entrance, cluster }: { entrance: Entrance; cluster: ClusterView }) {
  const { ingress, service, endpoints } = entrance;
  return (
    <ul className="slide-objects alone service">
      <li>
        {ingress && <Stop kind="Ingress" name={ingress.name} address={ingress.host} />}
        <Stop kind="Service" {...service} />
        <div className="pods">
          {endpoints.slice(0, PODS_MAX).map(({ uid, address }) => {
            const pod = cluster.pods.get(uid);
            return pod && <PodCard key={uid} pod={pod} address={address} />;
          })}
          {endpoints.length > PODS_MAX && <b>+{endpoints.length - PODS_MAX}</b>}
        </div>
      </li>
    </ul>
  );
}
