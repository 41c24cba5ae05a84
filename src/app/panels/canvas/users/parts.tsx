import { Power } from 'lucide-react';
import { type ComponentProps, type ReactNode, use } from 'react';
import { useTranslation } from 'react-i18next';
import type { NodeRow } from '../../../../protocol/rows.ts';
import { type Rect, rectAround, rectStyle } from '../../../base/kit/geometry.ts';
import { Mark } from '../../../base/kit/Mark.tsx';
import { ModeMark } from '../../../base/kit/ModeMark.tsx';
import { MapButton } from '../drawing/MapButton.tsx';
import { nodeMark } from '../nodeStatus.ts';
import type { Label } from './label.ts';
import type { Cross } from './layoutCells.ts';
import { powerText } from '../powerText.ts';
import { UsersControls } from './UsersActions.ts';

interface PartProps extends ComponentProps<typeof MapButton> {
  readonly id: string;
  readonly box?: Rect | undefined;
}

/** A part that can be pressed, and that the arrow keys reach. */
export function Part({ id, box, className = '', ...button }: PartProps) {
  return (
    <span className={`users-part ${className}`} style={box && rectStyle(box)} data-id={id}>
      <MapButton {...button} />
    </span>
  );
}

export function Text({ label, className }: { label: Label | undefined; className: string }) {
  return (
    label && (
      <span className={`users-text ${className}`} style={rectStyle(label.box)}>
        {label.text}
      </span>
    )
  );
}

export function NodeMark({ node }: { node: NodeRow }) {
  if (node.powered) return <Mark name={nodeMark(node)} size={14} />;
  return <Power className="users-off" size={14} strokeWidth={3} aria-hidden="true" />;
}

interface PowerProps {
  /** A machine, `zone=NAME` or `control-plane`. */
  readonly target: string;
  readonly isOn: boolean;
  readonly box?: Rect | undefined;
  readonly children?: ReactNode;
}

/** Switches something off or on. Where that is not possible, only its children remain. */
export function PowerButton({ target, isOn, box, children }: PowerProps) {
  const { t } = useTranslation('canvas');
  const { text, params } = powerText(target, !isOn);
  const switchPower = use(UsersControls)?.switchPower;
  if (!switchPower)
    return (
      children && (
        <span className="users-text users-power" style={box && rectStyle(box)}>
          {children}
        </span>
      )
    );
  return (
    <Part
      id={`power/${target}`}
      box={box}
      className={isOn ? 'users-power' : 'users-power is-off'}
      label={t(text, params)}
      onClick={() => switchPower(target, !isOn)}
    >
      {children}
      <Power size={13} strokeWidth={2.25} aria-hidden="true" />
    </Part>
  );
}

/** The rules or maps of a node's Services. Pressing them offers the other modes. */
export function Rules({ id, mode, label }: { id: string; mode: string; label: Label }) {
  const { t } = useTranslation('usersMap');
  return (
    <Part
      id={`rules/${id}`}
      box={label.box}
      className={label.text ? 'users-rules named' : 'users-rules'}
      label={t('rules', { mode })}
      data-part="mode"
    >
      <ModeMark mode={mode} size={14} />
      {label.text && <span translate="no">{label.text}</span>}
    </Part>
  );
}

export function CrossMark({ cross }: { cross: Cross | undefined }) {
  const { t } = useTranslation('usersMap');
  if (!cross) return null;
  const said = t('cross', { percent: cross.percent, reason: cross.reason });
  return (
    <span title={said} data-id="cross">
      <span className="sr">{said}</span>
      <span className="users-cross" style={rectStyle(rectAround(cross.at, 18))}>
        <Mark name="error" size={18} />
      </span>
      <span aria-hidden="true">
        <Text label={cross.label} className="users-ending" />
      </span>
    </span>
  );
}
