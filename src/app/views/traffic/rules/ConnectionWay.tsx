import { useTranslation } from 'react-i18next';
import type { Answers } from '../../../../protocol/questions.ts';

type Judged = NonNullable<Answers['rules']>['judged'][number];
type Group = Answers['rulesExplained'][number];
type Line = Group['lines'][number];

interface Props {
  readonly judged: readonly Judged[];
  readonly groups: readonly Group[];
  readonly chosen: Judged | undefined;
  readonly onChoose: (index: number) => void;
}

/** `10.244.1.2:40000 > 10.96.0.1:443` with an arrow, and where it went on to when that differs. */
function wayText({ asked, sent }: Judged): string {
  const to = sent.slice(sent.indexOf('> ') + 2);
  const text = asked.replace('>', '→');
  return asked.endsWith(to) ? text : `${text} → ${to}`;
}

/** Renders the rules that a new connection matched, in order, highlighting the deciding one. */
export function ConnectionWay({ judged, groups, chosen, onChoose }: Props) {
  const { t } = useTranslation('kernel');
  const { t: say } = useTranslation('rules');
  if (!chosen) return <p className="dim">{t('way.none')}</p>;
  const lines = new Map<string, Line>(groups.flatMap((g) => g.lines.map((l) => [l.id, l])));
  return (
    <section className="rule-way" aria-label={t('way')}>
      <h3 className="fields">
        {t('way')}{' '}
        <select
          aria-label={t('way.of')}
          value={judged.indexOf(chosen)}
          onChange={(e) => onChoose(Number(e.currentTarget.value))}
        >
          {judged.map((j, i) => (
            <option key={i} value={i}>
              {wayText(j)}
            </option>
          ))}
        </select>{' '}
        <span className="dim">{t(`end.${chosen.end}`)}</span>
      </h3>
      <ol>
        {chosen.lines.map((id, i) => {
          const line = lines.get(id);
          const decided = id === chosen.decided;
          return line ? (
            <li key={`${i} ${id}`} className={decided ? 'lit decided' : 'lit'}>
              <span className="num">{i + 1}</span>
              <code>{line.text}</code>
              <p>
                {decided && <b>{t('way.decided')} · </b>}
                {say(line.says.id, line.says.params)}
              </p>
            </li>
          ) : null;
        })}
      </ol>
    </section>
  );
}
