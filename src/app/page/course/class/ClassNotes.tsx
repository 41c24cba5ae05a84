import { useTranslation } from 'react-i18next';
import type { Student } from '../../../../course/lessons/class/Student.ts';
import { repeatedNames, studentName } from '../../../../course/lessons/class/Student.ts';
import { Button } from '../../../base/kit/Button.tsx';
import { keepReplaced, setClass, useClass } from './classStore.ts';

const NAMES_MAX = 8;

function listed(names: readonly string[]): string {
  return names.slice(0, NAMES_MAX).join(', ') + (names.length > NAMES_MAX ? ', …' : '');
}

/** Says which rows the last files have replaced, and which may be one student twice. */
export function ClassNotes({ students }: { students: readonly Student[] }) {
  const { t } = useTranslation('class');
  const { files, replaced, mergesByName } = useClass();
  const updated = files.length - students.length;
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
      {(repeated.length > 0 || mergesByName) && (
        <label className="flex-row">
          <input
            type="checkbox"
            checked={mergesByName}
            onChange={({ target }) => setClass({ mergesByName: target.checked })}
          />
          {t('mergeByName')}
        </label>
      )}
    </div>
  );
}
