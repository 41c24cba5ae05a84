import { useMemo } from 'react';
import { useTranslation } from 'react-i18next';
import { objectYaml } from '../../../engine/kubectl/print/objectYaml.ts';
import type { ObjectAnswer, ObjectVersion } from '../../../protocol/answers.ts';
import type { DiffLine } from '../../base/kit/lineDiff.ts';
import { lineDiff } from '../../base/kit/lineDiff.ts';
import { Verbatim } from '../../base/kit/Verbatim.tsx';

const SIGN = { same: ' ', added: '+', removed: '−', folded: '⋯' } as const;

/** Maximum number of versions for which diffs are computed. */
const SHOWN_MAX = 40;

function text(v: ObjectVersion | undefined): string {
  if (!v) return '';
  const { metadata, ...rest } = v.object as { metadata?: Record<string, unknown> };
  const { resourceVersion: _, ...own } = metadata ?? {};
  return objectYaml({ ...rest, metadata: own });
}

function changes(v: ObjectVersion, before: ObjectVersion | undefined): readonly DiffLine[] {
  if (v.change === 'ADDED' || !before) return [];
  return lineDiff(text(before), text(v)).filter((l) => l.kind !== 'same');
}

/** Renders the object's versions, newest first, each with its diff. */
export function HistoryTab({ answer, asking }: { answer?: ObjectAnswer; asking: boolean }) {
  const { t } = useTranslation('inspector');
  const rows = useMemo(() => {
    const all = answer?.history ?? [];
    return all.slice(0, SHOWN_MAX).map((v, i) => ({ v, lines: changes(v, all[i + 1]) }));
  }, [answer]);
  if (asking) return <p className="dim">{t('loading')}</p>;
  if (rows.length === 0) return <p className="prose">{t('noHistory')}</p>;
  return (
    <ol className="history divided">
      {rows.map(({ v, lines }) => (
        <li key={v.resourceVersion}>
          <p>
            <b>{v.change}</b> <span className="dim mono">rv {v.resourceVersion}</span>
          </p>
          {lines.length > 0 && (
            <Verbatim className="code-block">
              {lines.map((l, i) => (
                <div key={i} className={l.kind}>
                  {SIGN[l.kind]} {l.text.trim()}
                </div>
              ))}
            </Verbatim>
          )}
        </li>
      ))}
    </ol>
  );
}
