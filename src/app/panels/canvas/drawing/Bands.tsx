import { MapPin } from 'lucide-react';
import { Fragment, memo, use } from 'react';
import { useTranslation } from 'react-i18next';
import { CONTROL_PLANE_TARGET } from '../../../../engine/api/machines.ts';
import { rectStyle } from '../../../base/kit/geometry.ts';
import type { Layout } from '../../../base/graph/layout.ts';
import { hasLowBand } from '../../../base/graph/layout.ts';
import { MapButton } from './MapButton.tsx';
import { MapControls } from './MapControls.ts';
import type { CommonFacts } from '../facts/readMap.ts';
import { LookInside } from './LookInside.tsx';

/** A slimmer gutter has smaller titles. */
const ROOMY_GUTTER = 128;

interface Props extends Pick<CommonFacts, 'quorum'> {
  readonly layout: Layout;
}

/** Renders how many members of etcd run and how many a write needs: with Details, or once one is down. */
function Quorum({ quorum: { up, members, quorum }, layout }: Props) {
  const { t } = useTranslation('canvas');
  if (members === 0 || (up === members && !layout.details)) return null;
  return (
    <p className={up < quorum ? 'quorum fail' : 'quorum'}>
      <span>etcd {t('quorum', { up, members })}</span> <span>{t('quorumNeeds', { quorum })}</span>
      {up < quorum && <b> {t('state.noQuorum')}</b>}
    </p>
  );
}

function isSlim(layout: Layout): boolean {
  return layout.gutter < ROOMY_GUTTER || hasLowBand(layout);
}

/** Says in the workers' gutter what fills their cells. */
export function CellLegend({ layout }: { layout: Layout }) {
  const { t } = useTranslation('canvas');
  const { x, y, h } = layout.bands.workers;
  if (layout.narrow || h === 0 || layout.apiOnly?.allPods === false) return null;
  const style = isSlim(layout) ? { left: x + 8, top: y + 50 } : { left: x + 16, top: y + 68 };
  return (
    <p className="cell-legend" style={style}>
      {t('requested')}
    </p>
  );
}

function Band({ layout, quorum, name }: Props & { name: keyof Layout['bands'] }) {
  const { t } = useTranslation('canvas');
  const controls = use(MapControls);
  const box = layout.bands[name];
  if (box.h === 0) return null;
  const isHidden =
    layout.apiOnly &&
    name === 'controlPlane' &&
    ![...layout.places.values()].some((p) => p.controlPlane);
  const form = layout.narrow ? 'above' : isSlim(layout) ? 'slim' : '';
  return (
    <div className={`band ${name} ${form}`} style={rectStyle(box)}>
      <div
        className="band-title"
        style={layout.narrow ? {} : { width: layout.gutter }}
        data-id={`part/${name}`}
      >
        <MapButton
          data-part={name}
          data-power={name === 'workers' ? undefined : CONTROL_PLANE_TARGET}
        >
          <b>{t(name)}</b>
          {!layout.narrow && <span className="does">{t(`${name}.does`)}</span>}
        </MapButton>
        {name === 'controlPlane' && !layout.apiOnly && controls && (
          <LookInside onPress={controls.openControlPlane} />
        )}
        {name === 'controlPlane' && <Quorum {...{ quorum, layout }} />}
      </div>
      {isHidden && (
        <p className="band-hidden" style={{ left: layout.gutter }}>
          {t('controlPlane.hidden')}
        </p>
      )}
    </div>
  );
}

interface BandsProps extends Props {
  /** Without Pods of the user's, a zone is not worth switching off, and the first screen has fewer controls. */
  readonly hasPods: boolean;
}

/** Renders the titled grounds of the control plane and of the workers, and the trays of zones. */
export const Bands = memo(function Bands({ layout, quorum, hasPods }: BandsProps) {
  return (
    <>
      <Band {...{ layout, quorum }} name="controlPlane" />
      <Band {...{ layout, quorum }} name="workers" />
      {layout.trays.map(({ zone, nameY, nameWidth, ...box }) => (
        <Fragment key={`${box.x} ${box.y}`}>
          <div className="zone-tray" data-zone={zone} style={rectStyle(box)} />
          <p
            className="zone-tray-name"
            style={{ left: box.x + 6, top: nameY, maxWidth: nameWidth }}
            title={zone}
          >
            <MapPin size={11} aria-hidden />
            {hasPods ? (
              <MapButton
                translate="no"
                className="cut"
                data-part="zone"
                data-power={`zone=${zone}`}
              >
                {zone}
              </MapButton>
            ) : (
              <span translate="no" className="cut">
                {zone}
              </span>
            )}
          </p>
        </Fragment>
      ))}
    </>
  );
});
