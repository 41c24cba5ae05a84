import { useTranslation } from 'react-i18next';
import { type Change, spokenChange } from './change.ts';
import './changeMark.css';

/** The blue mark of a change: the old value hollow and the new one filled, or a word for an object that came or went. */
export function ChangeMark(change: Change) {
  const { t } = useTranslation('change');
  const value = (text: string | undefined, className: string) =>
    text !== undefined && (
      <span className={className} translate={text ? 'no' : undefined}>
        {text || t('none')}
      </span>
    );
  return (
    <span className="change-mark" data-id="change">
      <span className="sr">{spokenChange(change, t)}</span>
      {'is' in change ? (
        <span className={change.is === 'new' ? 'change-now' : 'change-was'} aria-hidden>
          {t(change.is)}
        </span>
      ) : (
        <span className="change-values" aria-hidden>
          {value(change.was, 'change-was')}
          {change.was !== undefined && change.now !== undefined && '→'}
          {value(change.now, 'change-now')}
        </span>
      )}
    </span>
  );
}
