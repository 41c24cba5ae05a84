import { useTranslation } from 'react-i18next';
import type { LinkProblem } from './linkStore.ts';
import './link.css';

const SHOWN_MAX = 20;

/** The beginning of a parameter, in one line. */
export function ParameterText({ name, value }: { name: string; value: string }) {
  const text = `${name}${value === '' ? '' : '='}${value}`.replace(/\s+/g, ' ');
  return <code>{text.length > 60 ? `${text.slice(0, 60)}…` : text}</code>;
}

/** Lists wrong parameters, each with its explanation. */
export function LinkProblems({ problems }: { problems: readonly LinkProblem[] }) {
  const { t } = useTranslation('link');
  return (
    <ul className="link-problems spaced">
      {problems.slice(0, SHOWN_MAX).map(({ name, value, reason, detail, output }, i) => (
        <li key={i}>
          <ParameterText name={name} value={value} />
          <p>{t(`problem.${reason}`, { detail })}</p>
          {output && <pre className="side-text">{output.slice(0, 1000)}</pre>}
        </li>
      ))}
      {problems.length > SHOWN_MAX && <li>{t('more', { n: problems.length - SHOWN_MAX })}</li>}
    </ul>
  );
}
