import { useTranslation } from 'react-i18next';
import { computedKey } from '../../../base/kit/translate.ts';
import type { ExplainedGroup, JudgedRow } from '../../../../protocol/networkAnswers.ts';
import { RuleLine } from './RuleLine.tsx';
import type { Line } from './wayLines.ts';
import { acts } from './wayLines.ts';
import { Controls } from '../../../base/draw/Controls.tsx';

interface Props {
  readonly judged: readonly JudgedRow[];
  readonly groups: readonly ExplainedGroup[];
  readonly followed: JudgedRow | undefined;
  readonly onFollow: ((asked: string) => void) | undefined;
  readonly chosen: Line | undefined;
}

/** `10.244.1.2:40000 > 10.96.0.1:443` with an arrow, and where it went on to when that differs. */
function wayText({ asked, sent }: JudgedRow): string {
  const to = sent.slice(sent.indexOf('> ') + 2);
  const text = asked.replace('>', '→');
  return asked.endsWith(to) ? text : `${text} → ${to}`;
}

/** Renders the lines that a new connection matched, in order. Those that change nothing are folded. */
export function ConnectionWay({ judged, groups, followed, onFollow, chosen }: Props) {
  const { t } = useTranslation('kernel');
  if (!followed) return <p className="dim">{t('way.none')}</p>;
  const byId = new Map(groups.flatMap((g) => g.lines.map((l) => [l.id, l] as const)));
  const lines = [...new Set(followed.lines)].flatMap((id) => byId.get(id) ?? []);
  const shown = lines.filter((l) => acts(l) || l === chosen || l.id === followed.decided);
  const rest = lines.filter((l) => !shown.includes(l));
  return (
    <section className="rule-way" aria-label={t('way')}>
      <p className="fields flex-row">
        <Controls instead={<b>{wayText(followed)}</b>}>
          <select
            aria-label={t('way.of')}
            value={followed.asked}
            onChange={(e) => onFollow?.(e.currentTarget.value)}
          >
            {[...judged.entries()].map(([i, j]) => (
              <option key={i} value={j.asked}>
                {wayText(j)}
              </option>
            ))}
          </select>
        </Controls>
        <span className="dim">{t(computedKey(`kernel:end.${followed.end}`))}</span>
      </p>
      <ol>
        {shown.map((line, i) => (
          <RuleLine
            key={line.id}
            line={line}
            lead={`${i + 1}.`}
            isChosen={line === chosen}
            className={line.id === followed.decided ? 'decided' : ''}
          />
        ))}
      </ol>
      {rest.length > 0 && (
        <details>
          <summary>{t('way.rest', { count: rest.length })}</summary>
          <ul>
            {rest.map((line) => (
              <RuleLine key={line.id} line={line} isChosen={false} />
            ))}
          </ul>
        </details>
      )}
    </section>
  );
}
