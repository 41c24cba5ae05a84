import { use, useLayoutEffect, useRef } from 'react';
import { useTranslation } from 'react-i18next';
import type { PodRow } from '../../../protocol/rows.ts';
import { PictureFrame } from '../../base/draw/PictureFrame.tsx';
import { NARROW_BELOW } from '../../base/graph/grid.ts';
import { FITTING_H } from '../../base/graph/MachineInput.ts';
import type { Size } from '../../base/kit/geometry.ts';
import type { ClusterView } from '../../base/stores/clusterStore.ts';
import { useCluster } from '../../base/stores/clusterStore.ts';
import { useView } from '../../base/stores/viewStore.ts';
import { localVolumes } from '../../panels/canvas/localDisks.ts';
import { machineInputs } from '../../panels/canvas/machineInputs.ts';
import { isAlwaysShown } from '../../panels/canvas/shownPods.ts';
import { StillMap } from '../../panels/canvas/StillMap.tsx';
import { ControlPlaneFolded, useLayout } from '../../panels/canvas/useLayout.ts';
import { AddOns, HopLine, PartName } from './mapNotes.tsx';
import type { Emphasis } from './markLit.ts';
import { markLit } from './markLit.ts';
import type { Remarks } from '../../base/picture/Remarks.ts';
import { SubjectPods } from '../../panels/canvas/SubjectPods.ts';
import { parseKey } from '../../../protocol/keys.ts';
import { keyOfRow } from '../../base/stores/keyOfRow.ts';
import './mapPicture.css';

interface Props extends Emphasis, Size {
  readonly remarks: Remarks;
  /** The keys of the workloads whose Pods stand out. */
  readonly focus?: readonly string[] | undefined;
  /** The command line that has caused the hop. */
  readonly command: string | undefined;
  /** Does not show who leads, which could answer an open question. */
  readonly hidesRoles: boolean;
}

/** The heights at which the map is laid out before it is enlarged, and the part of its control plane. */
const HEIGHT = { least: 323, most: 410, withShelf: 470, controlPlane: 110 };
const LABELS = { smallestText: 13, labelsGrow: true };
const UPRIGHT_WIDTH = 366;
/** The height that the map needs for each further row in a tank, of which the tanks get only a part. */
const ROW_H = 1.9 * FITTING_H;
/** The rows that a tank has at the least height. */
const ROWS_LEAST = 2;
const REMARKS_H = { line: 52, each: 26 };
const NO_MACHINES = { controlPlanes: [{ name: 'cp-1' }], workers: [] };

/** Returns the rows of Pods, taints and disks in the fullest worker. */
function rowsInTanks(cluster: ClusterView): number {
  const { nodes, podsOn, pods } = cluster;
  const machines = machineInputs(Object.values(nodes), NO_MACHINES, localVolumes(cluster));
  const rows = machines
    .filter((machine) => !machine.controlPlane)
    .map(({ name, fittings }) => {
      const shown = podsOn[name]?.filter((uid) => isAlwaysShown(pods.get(uid)!)).length ?? 0;
      return Math.max(1, shown) + (fittings ? fittings.lids + Math.min(3, 3 * fittings.disks) : 0);
    });
  return Math.max(ROWS_LEAST, ...rows);
}

/** Returns the smallest room with the box's shape in which the tanks show what they hold. */
function useRoom({ width, height }: Size): Size {
  const { details, selected } = useView();
  const hasShelf = useCluster((s) => selected in s.objects) || details;
  const extra =
    (rowsInTanks(useCluster()) - ROWS_LEAST) * ROW_H -
    (use(ControlPlaneFolded) ? HEIGHT.controlPlane : 0);
  const needed = hasShelf
    ? HEIGHT.withShelf
    : Math.min(HEIGHT.most, HEIGHT.least + Math.max(0, extra));
  const zoom =
    width < NARROW_BELOW ? width / UPRIGHT_WIDTH : Math.min(width / NARROW_BELOW, height / needed);
  return { width: Math.round(width / zoom), height: Math.round(height / zoom) };
}

/** The page's map, enlarged for a lecture hall, with the step's highlights and remarks. */
export function MapPicture(props: Props) {
  const { t } = useTranslation('canvas');
  const { parts, light, remarks, hop, command, hidesRoles, width, focus } = props;
  const names = focus?.map((key) => parseKey(key).fullName);
  const isSubject = names && ((pod: PodRow) => names.includes(`${pod.namespace}/${pod.workload}`));
  const pods = useCluster((s) => s.pods);
  const subjects = isSubject
    ? [...pods.values()].filter(isSubject).map((pod) => keyOfRow('Pod', pod))
    : [];
  const lines = hop ? 2 : remarks.size;
  const below = width < NARROW_BELOW ? lines * REMARKS_H.each : Math.sign(lines) * REMARKS_H.line;
  const box = { width, height: props.height - below };
  const layout = useLayout(NO_MACHINES, 'card', useRoom(box));
  const map = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    markLit(map.current!, { parts, hop, light: [...light, ...subjects] }, layout);
  });
  return (
    <figure
      className="slide-map"
      aria-label={t('cluster')}
      data-light={(hop ? 'hop' : light.join(' ')) || undefined}
      data-hides-roles={hidesRoles || undefined}
      style={{ width }}
    >
      <div aria-hidden={hidesRoles} ref={map}>
        <PictureFrame
          box={box}
          layouts={[{ width: layout.width, height: layout.height, ...LABELS }]}
        >
          <SubjectPods value={isSubject}>
            <StillMap layout={layout} hop={hop}>
              <AddOns l={layout} named={[...parts, ...light]} />
            </StillMap>
          </SubjectPods>
        </PictureFrame>
      </div>
      {below > 0 && (
        <ul className="part-remarks" style={{ height: below }}>
          {hop ? (
            <HopLine hop={hop} command={command} />
          ) : (
            [...remarks].map(([part, remark]) => (
              <li key={part}>
                <PartName part={part} /> {remark}
              </li>
            ))
          )}
        </ul>
      )}
    </figure>
  );
}
