import { ChevronDown, SquareTerminal } from 'lucide-react';
import { use } from 'react';
import { useTranslation } from 'react-i18next';
import { CONTROL_PLANE_TARGET } from '../../../../engine/api/machines.ts';
import { Mark } from '../../../base/kit/Mark.tsx';
import { API_Y, type Grid } from './layoutGrid.ts';
import { NodeMark, Part, PowerButton } from './parts.tsx';
import type { ControlPlaneFacts, UsersFacts } from './readUsers.ts';
import { UsersControls } from './UsersActions.ts';

/** The widths from which the line has room for kubectl, and for the control plane's programs. */
const KUBECTL_FROM = 560;
const PROGRAMS_FROM = 900;

function Programs({ machines, programs }: ControlPlaneFacts) {
  const { t } = useTranslation('canvas');
  return programs.map(({ binary, up }) => (
    <span key={binary} className="users-program">
      <Mark name={up > 0 ? 'c-up' : 'c-down'} size={13} />
      {t(`short.${binary}`)}
      {up > 0 && machines.length > 1 && ` ${up}/${machines.length}`}
    </span>
  ));
}

/** The control plane, folded into one box. */
function ControlPlane({
  facts,
  isOn,
  width,
}: {
  facts: ControlPlaneFacts;
  isOn: boolean;
  width: number;
}) {
  const { t } = useTranslation(['usersMap', 'canvas']);
  const controls = use(UsersControls);
  const { machines, isDown, isOpen } = facts;
  const name = t('canvas:controlPlane');
  return (
    <div className="users-plane" data-id="part/control-plane" data-down={isDown || undefined}>
      <b>{isDown ? t('planeDown') : name}</b>
      {machines.map((node) => (
        <Part
          key={node.name}
          id={`Node/${node.name}`}
          label={node.name}
          onClick={() => controls?.select(`Node/${node.name}`)}
        >
          {isDown && node.powered ? <Mark name="c-down" size={14} /> : <NodeMark node={node} />}
        </Part>
      ))}
      {isOpen && width >= PROGRAMS_FROM && <Programs {...facts} />}
      <PowerButton target={CONTROL_PLANE_TARGET} isOn={isOn} />
      {controls && (
        <Part
          id="button/look-inside"
          label={t('canvas:lookInside')}
          onClick={controls.openControlPlane}
        >
          <ChevronDown size={16} aria-hidden="true" />
        </Part>
      )}
    </div>
  );
}

/** kubectl, the control plane and CoreDNS, on the line of the API. */
export function ApiLine({ facts, grid }: { facts: UsersFacts; grid: Grid }) {
  const { t } = useTranslation('canvas');
  const { controlPlane, dns } = facts;
  const { band, width } = grid;
  const isDnsDown = dns?.pods.every(
    (pod) =>
      pod.class !== 'good' || controlPlane.machines.some((m) => m.name === pod.node && !m.powered),
  );
  return (
    <div
      className="users-api"
      data-down={controlPlane.isDown || undefined}
      style={{ left: band.x, width: band.w, top: API_Y }}
    >
      {width >= KUBECTL_FROM && (
        <Part id="client/kubectl" className="users-pill" data-part="kubectl" translate="no">
          <SquareTerminal size={15} strokeWidth={1.75} aria-hidden="true" />
          kubectl
        </Part>
      )}
      <ControlPlane
        facts={controlPlane}
        isOn={!facts.off.includes(CONTROL_PLANE_TARGET)}
        width={width}
      />
      {dns && (
        <Part
          id="part/coredns"
          className={isDnsDown ? 'users-pill dns down' : 'users-pill dns'}
          data-part="coredns"
          translate="no"
          title={isDnsDown ? t('dnsDown') : undefined}
        >
          CoreDNS
        </Part>
      )}
      {width >= KUBECTL_FROM && <span className="users-api-name">API</span>}
    </div>
  );
}
