import { useTranslation } from 'react-i18next';
import type { Answers } from '../../../../protocol/questions.ts';

type Group = Answers['rulesExplained'][number];
type Line = Group['lines'][number];

interface Props {
  readonly group: Group;
  /** New connections by line. */
  readonly matched: Readonly<Record<string, number>>;
  /** The lines that the followed connection matched, and the deciding one. */
  readonly lit: readonly string[];
  readonly decided: string;
}

function RuleLine({ line, matched, lit, decided }: Omit<Props, 'group'> & { line: Line }) {
  const { t } = useTranslation('rules');
  const { t: say } = useTranslation('kernel');
  const count = matched[line.id] ?? 0;
  const way = lit.indexOf(line.id);
  const state = line.id === decided ? 'lit decided' : way >= 0 ? 'lit' : '';
  return (
    <li className={state}>
      <span className="num" title={count > 0 ? say('matched', { count }) : undefined}>
        {count > 0 && count}
      </span>
      <code>{line.text}</code>
      <p>{t(line.says.id, line.says.params)}</p>
    </li>
  );
}

/** A chain, set, map or virtual server: its lines with their counters, each in plain words. */
export function RuleGroup({ group, ...rest }: Props) {
  const { t } = useTranslation('rules');
  return (
    <section className="rule-group">
      <h3>
        <span className="mono">{group.name}</span> <span className="dim">{group.table}</span>
      </h3>
      <p className="dim">{t(group.head.id, group.head.params)}</p>
      <ol>
        {group.lines.map((l) => (
          <RuleLine key={l.id} line={l} {...rest} />
        ))}
      </ol>
    </section>
  );
}
