import { useTranslation } from 'react-i18next';
import { hasLabels } from '../../../engine/api/helpers/labelSelector.ts';
import type { ObjectRow, PodRow } from '../../../protocol/rows.ts';
import { ServiceCard } from '../../base/draw/cards.tsx';
import { SlidePod } from './SlidePod.tsx';
import type { Ownership } from './ownership.ts';
import { podsIn } from './ownership.ts';
import { Arrow, Claim, ObjectCard, type Pointers } from './parts.tsx';

const CLAIM = 'PersistentVolumeClaim';
const NAMESPACES_MAX = 3;
const SERVICES_MAX = 2;
const PODS_MAX = 4;

interface Contents {
  readonly pods: readonly PodRow[];
  readonly objects: readonly ObjectRow[];
}

/** Groups the Pods by the Service that selects them. Of the other Pods, those with a claim come first. */
function groupsOf({ pods, objects }: Contents) {
  const served = objects
    .filter(({ kind }) => kind === 'Service')
    .slice(0, SERVICES_MAX)
    .map((service) => ({
      service,
      pods: pods.filter(
        (pod) => service.selector && !pod.hasEnded && hasLabels(service.selector, pod.labels),
      ),
    }));
  const rest = pods.filter((pod) => !served.some((group) => group.pods.includes(pod)));
  const withClaims = rest.filter((pod) => pod.claims);
  return [...served, { service: undefined, pods: withClaims.length > 0 ? withClaims : rest }].map(
    (group) => ({ service: group.service, pods: group.pods.slice(0, PODS_MAX) }),
  );
}

function Inside({ light, remarks, ...contents }: Contents & Pointers) {
  const { t } = useTranslation('lecture');
  const groups = groupsOf(contents);
  const rest = contents.pods.length - new Set(groups.flatMap((group) => group.pods)).size;
  const unused = contents.objects.filter(
    ({ kind, name }) => kind === CLAIM && !contents.pods.some((pod) => pod.claims?.includes(name)),
  );
  return (
    <div className="objects-inside">
      {['Service', 'Pod', CLAIM]
        .filter((kind) => remarks.has(kind))
        .map((kind) => (
          <div key={kind} data-column={kind}>
            <ObjectCard kind={kind} remark={remarks.get(kind)} isLit={light.includes(kind)} />
          </div>
        ))}
      {groups.map(({ service, pods }) => (
        <div
          key={service?.uid ?? ''}
          className="objects-group"
          style={{ '--rows': Math.max(1, pods.length) }}
        >
          {service && (
            <div className="objects-service">
              <ServiceCard service={{ name: service.name, detail: service.address }} />
            </div>
          )}
          {pods.map((pod) => (
            <div key={pod.uid} className="objects-line" data-ready={pod.class === 'good'}>
              {service && <Arrow />}
              <SlidePod pod={pod} />
              <div>
                {pod.claims?.map((claim) => (
                  <Claim key={claim} name={claim} />
                ))}
              </div>
            </div>
          ))}
        </div>
      ))}
      <div data-column="Pod" className="objects-rest dim">
        {rest > 0 && `+ ${t('pods', { count: rest })}`}
      </div>
      <div data-column={CLAIM}>
        {unused.slice(0, PODS_MAX).map(({ name }) => (
          <Claim key={name} name={name} />
        ))}
      </div>
    </div>
  );
}

/** How the basic objects relate: a namespace holds Services, the Pods that they select, and the Pods' claims. */
export function BasicObjects({ families, others, light, remarks }: Ownership & Pointers) {
  const pods = families.flatMap(podsIn);
  const namespaces = [
    'default',
    ...others.flatMap(({ kind, name }) => (kind === 'Namespace' ? name : [])),
  ]
    .map((name) => ({
      name,
      pods: pods.filter((pod) => pod.namespace === name),
      objects: others.filter((o) => o.namespace === name),
    }))
    .sort((a, b) => b.objects.length - a.objects.length);
  return (
    <ul className="objects-basics">
      {namespaces.slice(0, NAMESPACES_MAX).map(({ name, ...contents }, i) => (
        <li key={name} className="objects-namespace">
          <ObjectCard
            kind="Namespace"
            name={name}
            remark={i === 0 && remarks.get('Namespace')}
            isLit={light.includes('Namespace')}
          />
          <Inside {...contents} light={light} remarks={i === 0 ? remarks : new Map()} />
        </li>
      ))}
    </ul>
  );
}
