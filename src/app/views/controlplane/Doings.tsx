import { useTranslation } from 'react-i18next';
import type { MemberView } from '../../../protocol/controlPlane.ts';
import { Button } from '../../base/kit/Button.tsx';
import { cutOff, heal, slow, start, stop } from '../../base/session/actions.ts';
import { Controls } from '../../base/draw/Controls.tsx';

/** One-way latency of a member that was made slow, ms. */
const SLOW_MS = 100;

/** Renders the actions on a member's machine, each of which can be undone. */
export function Doings({
  member,
  alone,
}: {
  readonly member: MemberView;
  readonly alone: boolean;
}) {
  const { t } = useTranslation('controlplane');
  const { machine, role, cutOff: cut, latencyMs } = member;
  const ill = cut || latencyMs > 1;
  const well = !ill && !alone && role !== 'stopped';
  const all = [
    role === 'stopped'
      ? { id: 'start' as const, act: () => start(machine) }
      : { id: 'stop' as const, act: () => stop(machine) },
    ...(ill ? [{ id: 'heal' as const, act: () => heal(machine) }] : []),
    ...(well ? [{ id: 'cut' as const, act: () => cutOff(machine) }] : []),
    ...(well ? [{ id: 'slow' as const, act: () => slow(machine, SLOW_MS) }] : []),
  ] as const;
  return (
    <Controls>
      <div className="doings flex-wrap">
        {all.map(({ id, act }) => (
          <Button
            key={id}
            data-id={`${id}/${machine}`}
            aria-label={t('do.of', { what: t(`do.${id}`), machine })}
            onClick={act}
          >
            {t(`do.${id}`)}
          </Button>
        ))}
      </div>
    </Controls>
  );
}
