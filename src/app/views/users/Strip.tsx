import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { UsersAnswer } from '../../../protocol/users.ts';
import { Mark } from '../../base/kit/Mark.tsx';
import { textWidth } from '../../base/kit/textWidth.ts';
import { StripChart } from './StripChart.tsx';
import type { StripSize } from './stripSize.ts';
import { headlineWords } from './words.ts';
import './strip.css';

interface Props {
  /** Is undefined before the first request. */
  readonly users: UsersAnswer | undefined;
  readonly size: StripSize;
  /** An answer from a later moment, whose chart is drawn instead. */
  readonly later?: UsersAnswer | undefined;
  /** Takes the place of the headline's second line. */
  readonly error?: string;
  readonly onMark?: (at: number) => void;
  /** Returns the headline as a button. */
  readonly renderHeadline?: (headline: ReactNode) => ReactNode;
  readonly controls?: ReactNode;
}

function Headline({ users, size, error, renderHeadline = (headline) => headline }: Props) {
  const { t } = useTranslation('users');
  const { tone, mark, main, rest } = headlineWords(users, t);
  const { form, text, headline, headlineText } = size;
  // The mark and its gap are a little wider than a letter.
  const fontSize = Math.max(
    text,
    Math.min(headlineText, (headline.width - text) / (textWidth(main, 1) + 1.2)),
  );
  const reached = users?.reached;
  const hasTitle = form === 'beside' && headline.height > 6 * text && reached === undefined;
  return (
    <div className="users-headline" style={headline} data-id="users/headline">
      {hasTitle && <p className="users-title">{t('title')}</p>}
      {renderHeadline(
        <b className="users-main" data-tone={tone} style={{ fontSize }}>
          {mark && <Mark name={mark} size={Math.round(0.85 * fontSize)} />}
          {main}
        </b>,
      )}{' '}
      <p
        className={error ? 'error-text' : undefined}
        role={error ? 'alert' : undefined}
        title={error || rest}
      >
        {error || rest}
      </p>
      {reached !== undefined && (
        <p className="users-not-reached" title={t('notReached.hint')}>
          {t('notReached', {
            reached: Number(reached.toFixed(reached < 10 ? 1 : 0)),
            rate: users!.rate,
          })}
        </p>
      )}
    </div>
  );
}

/** What users get: a headline, and a chart with the marks of what has happened. */
export function Strip(props: Props) {
  const { users, size, later, onMark, controls } = props;
  const { form, width, height, text } = size;
  const charted = later ?? users;
  return (
    <div className="users-strip" data-form={form} style={{ width, height, fontSize: text }}>
      <Headline {...props} />
      {form !== 'alone' && charted && (
        <StripChart users={charted} present={later && users} {...{ size, onMark }} />
      )}
      {controls}
    </div>
  );
}
