import { useTranslation } from 'react-i18next';
import type { LookAhead } from './lookAhead.ts';

const KINDS = ['created', 'configured', 'unchanged', 'failed'] as const;

/** Maximum number of preempted Pods listed by name. */
const PREEMPTED_MAX = 5;

/** Renders a one-line summary of the preview, and the Pods that would be preempted. */
export function Summary({ seen }: { seen: LookAhead }) {
  const { t } = useTranslation('preview');
  const { diffs, outlook, phase } = seen;
  const ended = phase === 'done' || phase === 'stopped';
  const parts = KINDS.map((kind) => ({ kind, count: diffs.filter((d) => d.kind === kind).length }))
    .filter(({ count }) => count > 0)
    .map(({ kind, count }) => t(`sum.${kind}`, { count }));
  const pods = outlook?.objects.reduce((n, o) => n + o.podCount, 0) ?? 0;
  const good = outlook?.objects.reduce((n, o) => n + o.podsGood, 0) ?? 0;
  if (pods > 0) parts.push(t('sum.pods', { good, pods, seconds: seen.seconds }));
  const preempted = outlook?.preempted ?? [];
  return (
    <>
      <output className="preview-sum">{ended && parts.join(' · ')}</output>
      {preempted.length > 0 && (
        <div className="warning-note">
          <p>{t('preempted', { count: preempted.length })}</p>
          <ul>
            {preempted.slice(0, PREEMPTED_MAX).map((p) => (
              <li key={p.key} className="mono">
                {p.key} <span className="dim">{p.message}</span>
              </li>
            ))}
          </ul>
        </div>
      )}
    </>
  );
}
