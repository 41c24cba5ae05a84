import { ChevronRight } from 'lucide-react';
import { memo } from 'react';
import { useTranslation } from 'react-i18next';
import { useShallow } from 'zustand/react/shallow';
import { rectStyle } from '../../base/kit/geometry.ts';
import { quorumOf } from '../../base/graph/componentMark.ts';
import type { Layout } from '../../base/graph/layout.ts';
import { hasLowBand } from '../../base/graph/layout.ts';
import { useCluster } from '../../base/stores/clusterStore.ts';
import { openTab } from '../../base/stores/viewStore.ts';

/** A slimmer gutter has smaller titles. */
const ROOMY_GUTTER = 128;

/** Renders how many members of etcd run and how many a write needs: with Details, or once one is down. */
function Quorum({ details }: { details: boolean }) {
  const { t } = useTranslation('canvas');
  const { up, members, quorum } = useCluster(useShallow((s) => quorumOf(s.components)));
  if (members === 0 || (up === members && !details)) return null;
  return (
    <p className={up < quorum ? 'quorum fail' : 'quorum'}>
      <span>etcd {t('quorum', { up, members })}</span> <span>{t('quorumNeeds', { quorum })}</span>
      {up < quorum && <b> {t('state.noQuorum')}</b>}
    </p>
  );
}

/** Opens the panel of the control plane. */
function LookInside() {
  const { t } = useTranslation('canvas');
  return (
    <div className="look-inside">
      <button
        type="button"
        className="nopan"
        data-id="button/look-inside"
        onClick={() => openTab('controlplane')}
      >
        {t('lookInside')}
        <ChevronRight size={14} aria-hidden />
      </button>
    </div>
  );
}

function Band({ l, name }: { l: Layout; name: keyof Layout['bands'] }) {
  const { t } = useTranslation('canvas');
  const box = l.bands[name];
  if (box.h === 0) return null;
  const isSlim = l.gutter < ROOMY_GUTTER || hasLowBand(l);
  const isHidden =
    l.apiOnly && name === 'controlPlane' && ![...l.places.values()].some((p) => p.controlPlane);
  const form = l.narrow ? 'above' : isSlim ? 'slim' : '';
  return (
    <div className={`band ${name} ${form}`} style={rectStyle(box)}>
      <div
        className="band-title"
        style={l.narrow ? {} : { width: l.gutter }}
        data-id={`part/${name}`}
      >
        <button type="button" className="nopan" data-part={name} tabIndex={-1}>
          <b>{t(name)}</b>
          {!l.narrow && <span className="does">{t(`${name}.does`)}</span>}
        </button>
        {name === 'controlPlane' && !l.apiOnly && <LookInside />}
        {name === 'controlPlane' && <Quorum details={l.details} />}
      </div>
      {isHidden && (
        <p className="band-hidden" style={{ left: l.gutter }}>
          {t('controlPlane.hidden')}
        </p>
      )}
    </div>
  );
}

/** Renders the titled grounds of the control plane and of the workers. */
export const Bands = memo(function Bands({ l }: { l: Layout }) {
  return (
    <>
      <Band l={l} name="controlPlane" />
      <Band l={l} name="workers" />
    </>
  );
});
