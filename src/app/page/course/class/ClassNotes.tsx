import { useTranslation } from 'react-i18next';
import { repeatedNames, studentName } from '../../../../lessons/class/Student.ts';
import { Button } from '../../../base/kit/Button.tsx';
import { keepReplaced, useClass } from './classStore.ts';

const NAMES_MAX = 8;

function listed(names: readonly string[]): string {
  return names.slice(0, NAMES_MAX).join(', ') + (names.length > NAMES_MAX ? ', …' : '');
}

/** Says which rows the last files have replaced, and which may be one student twice. */
export function ClassNotes() {
  const { t } = useTranslation('class');
  const { students, updated, replaced } = useClass();
  const repeated = repeatedNames(students);
  return (
    <div className="class-notes" aria-live="polite">
      {replaced.length > 0 && (
        <p className="class-replaced warning-note flex-spread" data-id="class/replaced">
          {t('replaced', { count: replaced.length, names: listed(replaced.map(studentName)) })}
          <Button onClick={keepReplaced}>{t('keepBoth')}</Button>
        </p>
      )}
      {updated > 0 && <p>{t('updated', { count: updated })}</p>}
      {repeated.length > 0 && <p>{t('repeated', { names: listed(repeated) })}</p>}
    </div>
  );
}
