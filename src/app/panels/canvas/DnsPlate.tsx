import { useTranslation } from 'react-i18next';
import { dnsPlate } from '../../base/graph/labels.ts';
import type { Layout } from '../../base/graph/layout.ts';
import { rectStyle } from '../../base/kit/geometry.ts';
import { useCluster } from '../../base/stores/clusterStore.ts';
import { MapButton } from './drawing/MapButton.tsx';
import { readyCoreDns } from './readyCoreDns.ts';

/** Shows CoreDNS on the Pod network. It usually runs on the control plane, whose Pods the map leaves out. */
export function DnsPlate({ layout }: { layout: Layout }) {
  const { t } = useTranslation('canvas');
  const ready = useCluster(readyCoreDns);
  const box = dnsPlate(layout, ready === 0);
  if (ready === undefined || !box) return null;
  const trouble = ready === 0 ? t('dnsDown') : undefined;
  return (
    <>
      <svg className="wires under" aria-hidden="true">
        <path className="spur w-data" d={`M${box.lineEnd} ${layout.dataY}H${box.x}`} />
      </svg>
      <div className="plates">
        <span
          className={trouble ? 'plate dns down' : 'plate dns'}
          style={rectStyle(box)}
          data-id="part/coredns"
        >
          <MapButton data-part="coredns" translate="no" title={trouble} aria-label={trouble}>
            CoreDNS
          </MapButton>
        </span>
      </div>
    </>
  );
}
